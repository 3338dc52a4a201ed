package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.Target;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationEdits;
import java.util.List;
import java.util.Optional;

/** An action that changes the configuration and nothing else. */
public interface ConfigurationEdit extends Action<CibVersion> {

  /** Makes the change in a draft. Fails if the request does not fit that configuration. */
  void edit(Draft draft) throws AdminException;

  /** The arguments of {@code systole} that have the same effect. */
  List<String> words();

  /** The cluster refuses the edits if its configuration is no longer that of {@code cib}. */
  @Override
  default CibVersion perform(Target target) throws AdminException {
    Draft draft = new Draft(target.cib(), Optional.of(target.session().agentCatalog()));
    edit(draft);
    return target.applyIfUnchanged(ConfigurationEdits.between(target.cib(), draft.cib()));
  }

  @Override
  default boolean isRepeatable() {
    return true;
  }
}

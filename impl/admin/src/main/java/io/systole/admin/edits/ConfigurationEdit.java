package io.systole.admin.edits;

import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;

/** An action that changes the configuration and nothing else. */
public interface ConfigurationEdit extends Action<CibVersion> {

  /** Makes the change in a draft. Fails if the request does not fit that configuration. */
  void edit(Draft draft) throws AdminException;

  /** The arguments of {@code systole} that have the same effect. */
  List<String> words();

  /** The ids of the objects that this edit creates, or replaces in {@code apply --add}. */
  default Set<String> creates() {
    return Set.of();
  }

  /** The CIB after this edit. Notes about the edit's side effects are added to {@code target}. */
  default Element edited(ActionWorkingCopy target, Element cib) throws AdminException {
    Draft draft = Draft.of(target, cib);
    edit(draft);

    return draft.cib();
  }

  /** Adds this edit to the action's steps. It applies only if the configuration is unchanged. */
  @Override
  default CibVersion perform(ActionWorkingCopy target) throws AdminException {
    UnicodeLookalikes.notes(words()).forEach(target::note);
    target.concerns(
        Sets.intersection(Set.copyOf(words()), Set.copyOf(CibFragments.resourceIds(target.cib()))));
    return target.applyIfUnchanged(
        ConfigurationEdits.between(target.cib(), edited(target, target.cib())));
  }

  @Override
  default CibVersion executed(CibVersion planned, CibVersion version) {
    return version;
  }

  @Override
  default boolean isRepeatable() {
    return true;
  }
}

package io.systole.admin.edits;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.agents.AgentDefaults;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.agents.AgentMetadata;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Refuses a second resource for the same thing, such as one address. */
final class DuplicateResourceGuard {

  private DuplicateResourceGuard() {}

  /**
   * Fails if another resource of the same agent has the same values for all unique parameters. The
   * check is skipped if all those parameters are optional, because many agents mark optional
   * parameters as unique without a reason.
   *
   * @param changed the parameters that the edit has set
   */
  static void check(Draft draft, AgentDefaults resource, Set<String> changed)
      throws AdminException {
    Set<String> unique =
        resource.metadata().parameters().stream()
            .filter(one -> !one.uniqueGroup().isEmpty())
            .map(AgentMetadata.Parameter::name)
            .collect(toImmutableSet());
    if (draft.replays()
        || Collections.disjoint(unique, changed)
        || Collections.disjoint(unique, resource.required())) {
      return;
    }
    Element cib = draft.cib();
    EffectiveSettings settings = new EffectiveSettings(cib, SavedCib.now(cib));
    Function<String, Map<String, String>> identity =
        id ->
            Maps.filterKeys(
                EffectiveSettings.values(settings.ofResource(id, SetKind.PARAMETERS)),
                unique::contains);
    Map<String, String> own = identity.apply(resource.id());
    for (String id : CibFragments.resourceIds(cib)) {
      if (!id.equals(resource.id())
          && AgentCatalog.nameOf(draft.resource(id)).equals(resource.agent())
          && identity.apply(id).equals(own)) {
        throw new AdminException(
            AdminException.Kind.EXISTS,
            id + " has the same " + String.join(", ", own.keySet()) + ", which has to be unique",
            "--force accepts it.");
      }
    }
  }
}

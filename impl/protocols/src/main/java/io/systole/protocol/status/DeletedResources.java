package io.systole.protocol.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.protocol.join.MemberPhase;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;

/**
 * A clean-up erases the history of a running resource, and a probe restores it. A resource that is
 * deleted in between is not probed. Its node then reports its history again, so that it is stopped.
 */
final class DeletedResources {
  private DeletedResources() {}

  static void cibChanged(StatusStep step, Cib before, Cib after) {
    if (step.scope().join().phase() != MemberPhase.CONFIRMED
        || before.section(CibSection.RESOURCES).equals(after.section(CibSection.RESOURCES))) {
      return;
    }
    Set<String> deleted = Sets.difference(primitives(before), primitives(after)).immutableCopy();
    if (!deleted.isEmpty()
        && after.status().children("node_state").stream()
            .filter(state -> CleanedFailures.isOwn(step, state))
            .anyMatch(
                state -> !SeenResult.resources(Optional.of(state)).keySet().containsAll(deleted))) {
      step.emit(new StatusEffect.AskHistory());
    }
  }

  private static ImmutableSet<String> primitives(Cib cib) {
    return cib.section(CibSection.RESOURCES)
        .descendants()
        .filter(element -> element.is("primitive") || element.is("bundle"))
        .map(Element::id)
        .collect(toImmutableSet());
  }
}

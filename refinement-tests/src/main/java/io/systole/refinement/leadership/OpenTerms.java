package io.systole.refinement.leadership;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Survivors;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The terms that take changes, as {@code Survivors.tla} and {@code Histories.tla} have them. */
final class OpenTerms {

  private OpenTerms() {}

  /** These nodes leave their terms, and may begin one together. */
  static ImmutableSet<ImmutableSortedSet<NodeName>> after(
      Set<ImmutableSortedSet<NodeName>> open, ImmutableSortedSet<NodeName> nodes, boolean begun) {
    return Stream.concat(
            open.stream().filter(keepers -> Collections.disjoint(keepers, nodes)),
            Stream.of(nodes).filter(_ -> begun))
        .collect(toImmutableSet());
  }

  static Tla value(Set<ImmutableSortedSet<NodeName>> open, NodeNumbering names) {
    return Tla.set(open.stream().map(names::nodes).toList());
  }

  static Tla survivors(Optional<Survivors> survivors, NodeNumbering names) {
    return survivors
        .map(part ->
            Tla.record("nodes", names.nodes(part.nodes()), "basis", Tla.of(part.basis().name())))
        .orElse(Tla.tuple());
  }
}

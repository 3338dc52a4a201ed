package io.systole.protocol.cib;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import java.util.Optional;
import java.util.Set;

/**
 * The replicas whose promises and writes count in one term. The DC lists them, because the view
 * alone does not show which nodes have handed their votes over.
 *
 * @param needed how many of {@code nodes} must store the term's epoch and each change
 * @param basis why the keepers may act without a majority of the votes; empty with a majority
 */
public record Keepers(
    ImmutableSortedSet<NodeName> nodes, int needed, @OmittedIfEmpty Optional<Basis> basis) {

  public Keepers {
    checkArgument(needed >= 1 && needed <= nodes.size(), "%s of %s are needed", needed, nodes);
  }

  /** Keepers that hold a majority of the votes. */
  public Keepers(ImmutableSortedSet<NodeName> nodes, int needed) {
    this(nodes, needed, Optional.empty());
  }

  public Optional<Survivors> survivors() {
    return basis.map(known -> new Survivors(nodes, known));
  }

  /** Whether enough keepers are among {@code replicas}. */
  public boolean areAmong(Set<NodeName> replicas) {
    return Sets.intersection(nodes, replicas).size() >= needed;
  }

  /** Whether all keepers must store a change before it is acknowledged. */
  public boolean isUnanimous() {
    return needed == nodes.size();
  }
}

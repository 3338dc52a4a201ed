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
 * The replicas that count toward the quorum of one term. The DC lists them, because the view alone
 * does not show which nodes have handed their votes over.
 *
 * @param needed how many of {@code nodes} must store the term's epoch and each change
 * @param basis the reason why a minority is allowed to begin the term; empty for a majority
 */
public record Keepers(
    ImmutableSortedSet<NodeName> nodes, int needed, @OmittedIfEmpty Optional<Basis> basis) {

  public Keepers {
    checkArgument(needed >= 1 && needed <= nodes.size(), "%s of %s are needed", needed, nodes);
  }

  /** Creates the keepers of an ordinary term, which a majority begins and so needs no basis. */
  public Keepers(ImmutableSortedSet<NodeName> nodes, int needed) {
    this(nodes, needed, Optional.empty());
  }

  public Optional<Survivors> survivors() {
    return basis.map(known -> new Survivors(nodes, known));
  }

  /** Whether {@code replicas} contains at least {@code needed} of the {@code nodes}. */
  public boolean areAmong(Set<NodeName> replicas) {
    return Sets.intersection(nodes, replicas).size() >= needed;
  }

  /** Whether every one of the {@code nodes} must store a change before it is acknowledged. */
  public boolean isUnanimous() {
    return needed == nodes.size();
  }
}

package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.Claim;
import io.systole.cib.history.Sighting;
import io.systole.cib.resources.Allowances;
import io.systole.cib.resources.HoldableIds;
import io.systole.cib.resources.MigrationTargets;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The claims that an executor cannot report, for a DC that may lack the last writes of the ledger.
 * Probes end them.
 *
 * <p>Spec: {@code Forgotten} and {@code Arrivals} of ClaimReadings.
 */
record PresumedClaims(Cib cib, long nowSeconds) {

  /** An executor that has lost its journal may hold each resource that it has no result for. */
  List<Claim> forgotten(Set<NodeName> members) {
    List<Claim> claims = new ArrayList<>();
    for (NodeName node : members) {
      if (cib.nodeState(node).filter(state -> new NodeState(state).hasForgotten()).isEmpty()) {
        continue;
      }
      Set<String> known = withResult(node);
      for (Map.Entry<String, Boolean> id : HoldableIds.of(configuration()).entrySet()) {
        Claim.Role role = id.getValue() ? Claim.Role.PROMOTED : Claim.Role.STARTED;
        if (!known.contains(id.getKey())) {
          claims.add(Claim.of(id.getKey(), node, role, ""));
        }
      }
    }
    return claims;
  }

  /**
   * An executor does not see a migration arrive, and the source may have forgotten it. A resource
   * that has to start before a connection is not on the node behind that.
   */
  List<Claim> arrived(Allowances allowed, Iterable<NodeName> nodes) {
    List<Claim> claims = new ArrayList<>();
    if (allowed.targets().isEmpty()) {
      return claims;
    }
    MigrationTargets targets = new MigrationTargets(configuration());
    Set<String> ids = HoldableIds.of(configuration()).keySet();
    for (NodeName node : nodes) {
      NodeName key = Claim.spelling(node);
      Set<String> first = allowed.awaited().getOrDefault(key, ImmutableSortedSet.of());
      for (String id : ids) {
        String configured = Allowances.configuredId(id);
        if (allowed.mayArrive(id, key)
            && !first.contains(configured)
            && targets.canProbe(configured, key)) {
          claims.add(Claim.of(id, node, Claim.Role.STARTED, ""));
        }
      }
    }
    return claims;
  }

  private Set<String> withResult(NodeName node) {
    return Maps.filterValues(
            SeenResult.resources(cib.nodeState(node)),
            history -> Sighting.last(history).isPresent())
        .keySet();
  }

  private ResolvedConfiguration configuration() {
    return ResolvedConfiguration.of(cib.root(), nowSeconds);
  }
}

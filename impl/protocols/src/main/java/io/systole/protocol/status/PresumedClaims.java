package io.systole.protocol.status;

import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.cib.resources.MigrationTargets;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.resources.RunnableResourceIds;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.ClaimCheckInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Creates claims as a precaution, for resources that a node may hold although no history shows
 * them. A new DC needs such claims, because its CIB may lack the old DC's last ledger updates. A
 * probe of the resource ends the claim.
 *
 * <p>Spec: {@code ClaimReadings} ({@code Forgotten}, {@code Arrivals}, {@code IsUnexpectedGuest}).
 */
record PresumedClaims(Cib cib, long nowSeconds) {

  /** On each node whose executor has lost its journal, claims the resources with no history. */
  List<Claim> forgotten(ActiveInstanceLimits allowed, Iterable<NodeName> nodes) {
    List<Claim> claims = new ArrayList<>();
    for (NodeName node : nodes) {
      if (cib.nodeState(node).filter(state -> new NodeState(state).hasForgotten()).isEmpty()
          || isReplica(node)) {
        continue;
      }
      Set<String> known = withResult(node);
      for (Map.Entry<String, Boolean> id : RunnableResourceIds.of(configuration()).entrySet()) {
        Claim.Role role = id.getValue() ? Claim.Role.PROMOTED : Claim.Role.STARTED;
        if (!known.contains(id.getKey()) && mayBeOn(allowed, id.getKey(), node)) {
          claims.add(Claim.of(id.getKey(), node, role, ""));
        }
      }
    }
    return claims;
  }

  /**
   * Creates a claim on each node to which a resource might have migrated without a record. The
   * source node runs {@code migrate_to}, so the target's history does not show that operation. The
   * source's executor may have lost its own record.
   */
  List<Claim> arrived(ActiveInstanceLimits allowed, Iterable<NodeName> nodes) {
    List<Claim> claims = new ArrayList<>();
    if (allowed.targets().isEmpty()) {
      return claims;
    }
    MigrationTargets targets = new MigrationTargets(configuration());
    Set<String> ids = RunnableResourceIds.of(configuration()).keySet();
    for (NodeName node : nodes) {
      NodeName key = Claim.spelling(node);
      for (String id : ids) {
        if (allowed.mayArrive(id, key)
            && mayBeOn(allowed, id, key)
            && targets.canProbe(ActiveInstanceLimits.configuredId(id), key)) {
          claims.add(Claim.of(id, node, Claim.Role.STARTED, ""));
        }
      }
    }
    return claims;
  }

  /**
   * Finds the unconnected guests whose claims may have been dropped too early. The ledger drops a
   * guest's claims once its virtual machine seems to run nowhere. So a guest is suspect if some
   * node's history shows the virtual machine as active, but the ledger does not.
   */
  List<NodeName> unexpectedGuests(ClaimCheckInputs around, List<Claim> found) {
    Set<String> unexpected = new TreeSet<>();
    found.forEach(claim -> unexpected.add(claim.resource()));
    ClaimSection.read(cib.status()).forEach(claim -> unexpected.remove(claim.resource()));
    LedgerSection.read(cib.status()).forEach(entry -> unexpected.remove(entry.call().resource()));
    return Maps.filterValues(around.allowed().machines(), unexpected::contains).keySet().stream()
        .filter(guest -> !around.present().contains(guest) && !isReplica(guest))
        .toList();
  }

  /**
   * Whether the resource could run on the node. A remote node can't run a resource that its own
   * connection depends on. A guest node can't run a guest's virtual machine.
   */
  private static boolean mayBeOn(ActiveInstanceLimits allowed, String id, NodeName node) {
    Set<String> first = allowed.awaited().get(Claim.spelling(node));
    return first == null
        || !(first.contains(ActiveInstanceLimits.configuredId(id))
            || (allowed.machines().containsKey(Claim.spelling(node))
                && allowed.machines().containsValue(id)));
  }

  /**
   * Whether the node is a bundle's container. No claims are presumed for a container. Its only
   * resource is probed on every connect, so that resource can't run unnoticed.
   */
  private boolean isReplica(NodeName node) {
    return NodeDefinition.all(cib.configuration()).stream()
        .filter(one -> !one.bundle().isEmpty())
        .anyMatch(one -> NodeName.key(one.name()).equals(NodeName.key(node.value())));
  }

  private Set<String> withResult(NodeName node) {
    return Maps.filterValues(
            ResultInCib.resources(cib.nodeState(node)),
            history -> ObservedRole.last(history).isPresent())
        .keySet();
  }

  private ResolvedConfiguration configuration() {
    return ResolvedConfiguration.of(cib.root(), nowSeconds);
  }
}

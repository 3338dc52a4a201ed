package io.systole.conformance.binding;

import io.systole.cib.history.Claim;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.RefusedOrder;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.ClaimCheckInputs;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Converts claims, and the facts needed to judge them, for {@code spec/recovery/ClaimRules}. */
record ClaimTlaValues(Function<NodeName, Tla> nodes) {

  /** Splits a resource id into the configured id and the suffix with the instance number. */
  static Tla id(String resource) {
    String configured = ActiveInstanceLimits.configuredId(resource);
    return Tla.tuple(Tla.of(configured), Tla.of(resource.substring(configured.length())));
  }

  Tla of(Stream<Claim> claims) {
    return Tla.set(claims.map(this::of).toList());
  }

  Tla of(Claim claim) {
    return Tla.record(
        "resource", id(claim.resource()),
        "node", nodes.apply(claim.node()),
        "role", Tla.of(claim.role().name()),
        "digest", Tla.of(claim.digest()),
        "sender", Tla.tuple(claim.sender().map(nodes).stream().toList()),
        "arrival", Tla.of(claim.arrival().name()));
  }

  Tla of(ObservedRole sighting) {
    return Tla.record(
        "resource", id(sighting.resource()),
        "node", nodes.apply(sighting.node()),
        "role", Tla.tuple(sighting.role().stream().map(role -> Tla.of(role.name())).toList()),
        "exact", Tla.of(sighting.exact()),
        "digest", Tla.of(sighting.digest()));
  }

  Tla of(ClaimCheckInputs around) {
    ActiveInstanceLimits allowed = around.allowed();
    return Tla.record(
        "resources", pairs(allowed.resources(), Tla::of, ClaimTlaValues::allowance),
        "other", allowance(allowed.other()),
        "machines", pairs(allowed.machines(), nodes, ClaimTlaValues::id),
        "awaited",
            pairs(allowed.awaited(), nodes, ids -> Tla.set(ids.stream().map(Tla::of).toList())),
        "targets", pairs(allowed.targets(), Tla::of, this::set),
        "nodes", set(allowed.nodes()),
        "present", set(around.present()),
        "unfenced", set(around.unfenced()));
  }

  Tla of(RefusedOrder order) {
    return Tla.record(
        "resource", id(order.resource()),
        "operation", Tla.of(order.operation()),
        "node", nodes.apply(order.node()),
        "cause", Tla.of(order.cause().name()),
        "others", set(order.others()));
  }

  Tla ofRefused(List<RefusedOrder> orders) {
    return Tla.tuple(orders.stream().map(this::of).toList());
  }

  private static Tla allowance(ActiveInstanceLimits.Allowance one) {
    return Tla.record(
        "instances", Tla.of(one.instances()),
        "promoted", Tla.of(one.promoted()),
        "anonymous", Tla.of(one.anonymous()),
        "needsFencing", Tla.of(one.needsFencing()));
  }

  private static <K, V> Tla pairs(Map<K, V> map, Function<K, Tla> key, Function<V, Tla> value) {
    return Tla.set(
        map.entrySet().stream()
            .map(pair -> Tla.tuple(key.apply(pair.getKey()), value.apply(pair.getValue())))
            .toList());
  }

  private Tla set(Collection<NodeName> names) {
    return Tla.set(names.stream().map(nodes).toList());
  }
}

package io.systole.refinement.evidence;

import com.google.common.collect.ImmutableSet;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.protocol.evidence.EvidenceState;
import io.systole.refinement.graph.Composition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The variables of {@code Evidence.tla}. The name of a node is {@code n} and its number. */
public record EvidenceWorld(
    EvidenceState node, Power power, Gather gather, ImmutableSet<NodeName> waiting) {
  record Fencing(NodeName node, boolean ofThisView) {}

  record Power(ImmutableSet<NodeName> gone, boolean sawOff, Optional<Fencing> fencing) {}

  record Order(ImmutableSet<NodeName> lost, boolean ofThisView) {}

  record Gather(Optional<Order> order, ImmutableSet<NodeName> joined, boolean mistake) {}

  EvidenceWorld with(Power next) {
    return new EvidenceWorld(node, next, gather, waiting);
  }

  EvidenceWorld with(Gather next) {
    return new EvidenceWorld(node, power, next, waiting);
  }

  EvidenceWorld withWaiting(Set<NodeName> next) {
    return new EvidenceWorld(node, power, gather, ImmutableSet.copyOf(next));
  }

  Map<String, Tla> variables() {
    return Composition.arguments(
        "node",
        machine(),
        "gone",
        numbers(power.gone),
        "sawOff",
        Tla.of(power.sawOff),
        "fencing",
        option(
            power.fencing.map(
                f -> Tla.record("node", number(f.node), "ofThisView", Tla.of(f.ofThisView)))),
        "order",
        option(
            gather.order.map(
                o -> Tla.record("lost", numbers(o.lost), "ofThisView", Tla.of(o.ofThisView)))),
        "joined",
        numbers(gather.joined),
        "waiting",
        numbers(waiting),
        "mistake",
        Tla.of(gather.mistake));
  }

  private Tla machine() {
    Map<Tla, Tla> peers = new TreeMap<>();
    node.peers().forEach((peer, status) -> peers.put(number(peer), Tla.of(status.name())));
    return Tla.record(
        "peers",
        Tla.function(peers),
        "query",
        option(
            node.query()
                .map(q -> Tla.record("node", number(q.node()), "counts", Tla.of(q.counts())))),
        "resting",
        numbers(node.resting()),
        "attempt",
        Tla.of(node.attempt().name()),
        "patient",
        numbers(node.patient()));
  }

  static Tla number(NodeName name) {
    return Tla.of(Long.parseLong(name.value().substring(1)));
  }

  private static Tla numbers(Set<NodeName> names) {
    return Tla.set(names.stream().map(EvidenceWorld::number).toList());
  }

  private static Tla option(Optional<Tla> value) {
    return Tla.tuple(value.stream().toList());
  }
}

package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.ordering.RunningOperationOrderings.Begun;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Makes a start or migration wait for capacity that may still be in use. A resource may still be
 * stopping on a node, or await its probe there. The assignment nevertheless counts that resource's
 * capacity as free. If the node has no room for both the old and the arriving resource, the
 * arriving resource waits for that stop or probe.
 */
record CapacityOrderings(LivePlanActions live) {

  void hold(ListMultimap<Node, Begun> stops) {
    if (live.cluster.options().placementStrategy().equals("default")) {
      return;
    }
    Assignment assignment = live.assignment();
    for (Node node : live.cluster.nodes()) {
      Stream<Begun> probes =
          live.on(node)
              .filter(live::isFirstProbe)
              .map(probe -> new Begun(requireNonNull(probe.resource()), probe.task(), node, probe));
      List<Begun> others =
          Stream.concat(stops.get(node).stream(), probes)
              .filter(one -> assignment.node(one.resource()) != node)
              .toList();
      assignment
          .left(node)
          .forEach((name, left) -> {
            ToLongFunction<Resource> need = one -> assignment.needs(one).getOrDefault(name, 0);
            List<Begun> using =
                others.stream().filter(one -> need.applyAsLong(one.resource()) > 0).toList();
            if (!using.isEmpty()
                && using.stream().map(Begun::resource).mapToLong(need).sum() > left) {
              live.order(
                  live.ledger.point(node.name(), Lists.transform(using, Begun::end)),
                  arrivals(node, need));
            }
          });
    }
  }

  private Stream<Action> arrivals(Node node, ToLongFunction<Resource> need) {
    return live.on(node)
        .filter(one -> one.is(Task.START))
        .map(start -> requireNonNull(start.resource()))
        .filter(coming -> !coming.status().running().contains(node) && need.applyAsLong(coming) > 0)
        .flatMap(live::of)
        .filter(one -> one.task().activates());
  }
}

package io.systole.protocol.controller;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.join.JoinEvent;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;

/**
 * The engine's list of nodes, which can change while the controller runs.
 *
 * @param nodes with their ids
 * @param minorityQuorum whether the engine may give quorum to half of the nodes or fewer
 * @param watchdogResetTime of this node. It grows with the engine's times, and so with the nodes
 */
public record NodeList(
    ImmutableSortedMap<NodeName, String> nodes,
    boolean minorityQuorum,
    Duration watchdogResetTime) {

  /**
   * Takes over a list that was read anew. An added node counts once it is in the view: until then
   * it has no configuration, and the others need no consent of it. A removed node counts while it
   * is in the view.
   */
  static void read(StepContext step, NodeList listed) {
    ControllerConstants now = step.constants();
    Set<NodeName> present =
        step.state().join().view().map(View::nodes).orElse(ImmutableSortedSet.of());
    TreeMap<NodeName, String> nodes = new TreeMap<>(now.nodes());
    nodes
        .keySet()
        .removeIf(node ->
            !listed.nodes.containsKey(node)
                && !present.contains(node)
                && !node.equals(step.self()));
    listed.nodes.forEach((node, id) -> {
      if (present.contains(node)) {
        nodes.putIfAbsent(node, id);
      }
    });
    // A lease that was granted under the longer time may still last.
    Duration resetTime = Comparators.max(now.watchdogResetTime(), listed.watchdogResetTime);
    boolean sameVotes = nodes.equals(now.nodes()) && listed.minorityQuorum == now.minorityQuorum();
    if (sameVotes && resetTime.equals(now.watchdogResetTime())) {
      step.refuse(ControllerRefusal.NOTHING_TO_DO);
      return;
    }
    NodeList next =
        new NodeList(ImmutableSortedMap.copyOfSorted(nodes), listed.minorityQuorum, resetTime);
    step.set(step.state().withLeadership(step.state().leadership().listing(next)));
    if (step.state().daemons().attributes().isPresent()) {
      WatchdogFencing.announce(step);
    }
    if (sameVotes) {
      return;
    }
    VoteHandover.enter(step);
    // The present round has counted the votes of other nodes.
    step.state()
        .join()
        .offer()
        .ifPresent(round -> step.stepJoin(new JoinEvent.RoundRefused(round)));
  }
}

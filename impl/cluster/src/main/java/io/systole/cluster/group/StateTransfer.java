package io.systole.cluster.group;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.group.GroupMessage.Announced;
import io.systole.cluster.group.ProcessGroupEffect.Multicast;
import io.systole.cluster.group.ProcessGroupEffect.TellView;
import io.systole.cluster.group.ProcessGroupState.Phase.Agreed;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Computes the groups' members and the quorum once all nodes of a view have sent their state. */
final class StateTransfer {

  private StateTransfer() {}

  static Step<ProcessGroupState, ProcessGroupEffect> complete(
      ProcessGroupState state, NodeView view, ImmutableSortedMap<NodeName, Announced> announced) {
    AnnouncedQuorumSettings quorum = quorum(announced);
    ImmutableSortedMap<NodeName, Long> incarnations = incarnations(announced);
    Agreed agreed = new Agreed(view, 1);
    ProcessGroupState after =
        state
            .completed(quorum, incarnations, members(announced))
            .withWaiting(ImmutableList.of())
            .withPhase(agreed);
    ImmutableList.Builder<ProcessGroupEffect> effects = ImmutableList.builder();
    for (String group : after.local().keySet()) {
      if (after.isIn(group)) {
        if (state.isIn(group)) {
          reportGone(state, after, view, group, effects);
        }
        effects.add(new TellView(group, ProcessGroupMachine.view(after, agreed, group)));
      }
    }
    for (GroupMessage message : state.waiting()) {
      effects.add(new Multicast(new NodeMessage(view.id(), message)));
    }
    return Step.to(after, effects.build());
  }

  private static AnnouncedQuorumSettings quorum(ImmutableSortedMap<NodeName, Announced> announced) {
    return announced.values().stream()
        .map(Announced::quorum)
        .reduce(AnnouncedQuorumSettings::and)
        .orElseThrow()
        .seeing(announced.size());
  }

  private static ImmutableSortedMap<NodeName, Long> incarnations(
      ImmutableSortedMap<NodeName, Announced> announced) {
    return announced.entrySet().stream()
        .collect(
            ImmutableSortedMap.toImmutableSortedMap(
                NodeName::compareTo, Map.Entry::getKey, entry -> entry.getValue().incarnation()));
  }

  private static ImmutableSortedMap<String, ImmutableSortedMap<NodeName, MembershipId>> members(
      ImmutableSortedMap<NodeName, Announced> announced) {
    TreeMap<String, TreeMap<NodeName, MembershipId>> groups = new TreeMap<>();
    announced.forEach((node, announcement) ->
        announcement
            .local()
            .forEach((group, serial) ->
                groups
                    .computeIfAbsent(group, _ -> new TreeMap<>())
                    .put(node, new MembershipId(announcement.incarnation(), serial))));
    ImmutableSortedMap.Builder<String, ImmutableSortedMap<NodeName, MembershipId>> all =
        ImmutableSortedMap.naturalOrder();
    groups.forEach((group, members) -> all.put(group, ImmutableSortedMap.copyOfSorted(members)));
    return all.buildOrThrow();
  }

  /**
   * Reports an extra view without the nodes and processes that restarted since the last view. The
   * old and the new view both list them, so the restart would otherwise go unnoticed.
   */
  private static void reportGone(
      ProcessGroupState before,
      ProcessGroupState after,
      NodeView view,
      String group,
      ImmutableList.Builder<ProcessGroupEffect> effects) {
    ImmutableSortedSet<NodeName> nodes =
        kept(view.nodes(), before.incarnations(), after.incarnations());
    ImmutableSortedMap<NodeName, MembershipId> members = after.members(group);
    ImmutableSortedSet<NodeName> stayed =
        kept(members.keySet(), before.members(group), members).stream()
            .filter(nodes::contains)
            .collect(ImmutableSortedSet.toImmutableSortedSet(NodeName::compareTo));
    if (nodes.size() == view.nodes().size() && stayed.size() == members.size()) {
      return;
    }
    ViewId id = new ViewId(ProcessGroupState.groupView(view, 0).number(), before.self());
    AnnouncedQuorumSettings quorum = after.quorum();
    boolean quorate = quorum.quorate(nodes.size());
    effects.add(new TellView(group, new View(id, nodes, stayed, quorum.quorum(), quorate)));
  }

  /** Drops each node whose id differs in the two maps, because that node left and returned. */
  private static <V> ImmutableSortedSet<NodeName> kept(
      Set<NodeName> names,
      ImmutableSortedMap<NodeName, V> before,
      ImmutableSortedMap<NodeName, V> after) {
    return names.stream()
        .filter(
            name -> !before.containsKey(name) || Objects.equals(before.get(name), after.get(name)))
        .collect(ImmutableSortedSet.toImmutableSortedSet(NodeName::compareTo));
  }
}

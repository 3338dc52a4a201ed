package io.systole.protocol.weakbus;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Agreed order within a view, and no other guarantee. A node that leaves a view has received some
 * prefix of its messages. A message is lost if its sender's view has already ended.
 */
public final class WeakBus<M> {

  private final Map<NodeName, Ear<M>> ears = new TreeMap<>();
  private long views;

  /** An event that waits for a node. */
  public sealed interface Pending<M> {}

  /** A message and who sent it. */
  public record Said<M>(NodeName sender, M message) implements Pending<M> {}

  /** A view that a node receives after the remaining messages of the view before. */
  public record Entered<M>(View view) implements Pending<M> {}

  /** The view that the engine has for a node, and the events that the node has not received. */
  private record Ear<M>(View view, List<Pending<M>> pending) {}

  /** Gives these nodes their own view. Messages that they have not received yet are lost. */
  public View view(ImmutableSortedSet<NodeName> members) {
    View view = form(members);
    members.forEach(member -> ears.put(member, new Ear<>(view, new ArrayList<>())));
    return view;
  }

  /** The same, but each node receives a random prefix of those messages, and then the view. */
  public void lateView(ImmutableSortedSet<NodeName> members, Random random) {
    View view = form(members);
    for (NodeName member : members) {
      List<Pending<M>> pending =
          ears.containsKey(member) ? ear(member).pending() : new ArrayList<>();
      pending
          .subList(random.nextInt(pending.size() + 1), pending.size())
          .removeIf(Said.class::isInstance);
      pending.add(new Entered<>(view));
      ears.put(member, new Ear<>(view, pending));
    }
  }

  /** The view that the engine has for a node. The node may not have received it yet. */
  public View viewOf(NodeName node) {
    return ear(node).view();
  }

  public void crash(NodeName node) {
    ears.remove(node);
  }

  public void say(NodeName node, M message) {
    View view = viewOf(node);
    ears.values().stream()
        .filter(ear -> ear.view().equals(view))
        .forEach(ear -> ear.pending().add(new Said<>(node, message)));
  }

  public boolean canHear(NodeName node) {
    return ears.containsKey(node) && !ear(node).pending().isEmpty();
  }

  /** The next message for {@code node}, on a bus without late views. */
  public Said<M> hear(NodeName node) {
    return (Said<M>) next(node);
  }

  /** The next message or late view for {@code node}. */
  public Pending<M> next(NodeName node) {
    return ear(node).pending().removeFirst();
  }

  private View form(ImmutableSortedSet<NodeName> members) {
    return new View(new ViewId(++views, members.first()), members, members, 2, members.size() > 1);
  }

  private Ear<M> ear(NodeName node) {
    Ear<M> ear = ears.get(node);
    if (ear == null) {
      throw new IllegalStateException(node + " is in no view");
    }
    return ear;
  }
}

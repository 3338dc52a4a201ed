package io.systole.cluster.ring;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.MessageCompression;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Simulates a group in memory, so that the JVM's class archive includes the classes that a node
 * with Corosync uses. The node that builds the archive has no Corosync. In the simulation, two
 * processes join the group, and then the first is lost.
 */
public final class RingClassPreloader {
  private final TreeMap<
          MemberProcess, MachineRunner<RingGroupState, RingGroupEvent, RingGroupEffect>>
      members = new TreeMap<>();
  private final Deque<RingGroupEvent> agreed = new ArrayDeque<>();

  private RingClassPreloader() {}

  /** Runs the simulation. Pass true to also load the classes that compress messages. */
  public static void run(boolean packs) {
    RingClassPreloader group = new RingClassPreloader();
    NodeName first = new NodeName("first");
    NodeName second = new NodeName("second");
    Ring both = new Ring(new RingId(1, first), ImmutableSortedSet.of(first, second));
    both.nodes().forEach(node -> group.join(new MemberProcess(node, 1), both));
    group.toAll(new RingGroupEvent.SendRequested(Element.of("rehearsal")));
    Element longMessage =
        Element.of("rehearsal", "text", "x".repeat(MessageCompression.LEAST_BYTES));
    if (packs) {
      group.toAll(new RingGroupEvent.SendRequested(longMessage));
    }
    group.members.pollFirstEntry();
    group.toAll(
        new RingGroupEvent.MembersChanged(group.processes(), ImmutableSortedSet.of(first), true));
    Ring alone = new Ring(new RingId(2, second), ImmutableSortedSet.of(second));
    group.toAll(new RingGroupEvent.RingChanged(alone));
    group.toAll(quorum(alone));
  }

  private void join(MemberProcess process, Ring ring) {
    RingGroupState initial = RingGroupState.initial(process, 1, members.size());
    members.put(
        process,
        new MachineRunner<>(
            "ring",
            process.node(),
            1,
            new RingGroup(),
            initial,
            RingGroupInvariants.ALL,
            Trace.NONE));
    step(process, quorum(ring));
    step(process, new RingGroupEvent.RingChanged(ring));
    toAll(new RingGroupEvent.MembersChanged(processes(), ImmutableSortedSet.of(), false));
  }

  private static RingGroupEvent quorum(Ring ring) {
    return new RingGroupEvent.QuorumHeard(ring.id(), new QuorumState(true, 1));
  }

  private ImmutableSortedSet<MemberProcess> processes() {
    return ImmutableSortedSet.copyOf(members.keySet());
  }

  private void toAll(RingGroupEvent event) {
    agreed.add(event);
    while (!agreed.isEmpty()) {
      RingGroupEvent next = agreed.remove();
      processes().forEach(process -> step(process, next));
    }
  }

  private void step(MemberProcess process, RingGroupEvent event) {
    Step<RingGroupState, RingGroupEffect> step =
        Objects.requireNonNull(members.get(process))
            .step(event, new StepCause.Local("training"))
            .step();
    for (RingGroupEffect effect : step.effects()) {
      if (effect instanceof RingGroupEffect.Multicast(RingMessage message)) {
        agreed.add(new RingGroupEvent.Received(process, overTheWire(message)));
      }
    }
  }

  private static RingMessage overTheWire(RingMessage message) {
    try {
      byte[] frame =
          MessageFrames.cut(MessageCompression.pack(RingMessageCodec.encode(message))).getFirst();
      byte[] packed = new MessageFrames(MessageFrames.MAX_BYTES).add(frame).orElseThrow();
      return RingMessageCodec.decode(MessageCompression.unpack(packed, MessageFrames.MAX_BYTES));
    } catch (IOException
        | MessageFrames.MalformedException
        | RingMessageCodec.MalformedException e) {
      throw new IllegalStateException("cannot read our own message", e);
    }
  }
}

package io.systole.cluster.jgroups;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.cluster.group.GroupCodec;
import io.systole.cluster.group.GroupMessage;
import io.systole.cluster.group.NodeMessage;
import io.systole.cluster.group.NodeView;
import io.systole.cluster.group.ProcessGroupEffect;
import io.systole.cluster.group.ProcessGroupEvent;
import io.systole.cluster.group.ProcessGroupInvariants;
import io.systole.cluster.group.ProcessGroupMachine;
import io.systole.cluster.group.ProcessGroupState;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.NodeName;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jgroups.Address;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;

/**
 * The embedded engine: one JGroups channel per node carries the groups of the node's processes.
 *
 * <p>One thread, the loop, owns the state and calls the listeners. A listener must return quickly,
 * and may call this engine. A second thread sends, because JGroups blocks a sender while the
 * network is congested. View numbers come from JGroups, and keep growing as long as any node of an
 * earlier view lives. So a view id is unique among all views that a running node has seen.
 */
public final class JGroupsEngine implements ClusterEngine {

  private static final Logger LOG = Logger.getLogger(JGroupsEngine.class.getName());
  private static final Duration TRANSFER_OVERDUE = Duration.ofSeconds(1);
  private static final Duration END_OF_THREADS = Duration.ofSeconds(5);

  private final NodeName self;
  private final ThreadTaskQueue mailbox = new ThreadTaskQueue();
  private final Channel channel;
  private final MessageSequencer sequencing;
  private final MachineRunner<ProcessGroupState, ProcessGroupEvent, ProcessGroupEffect> groups;
  private final ConcurrentSkipListMap<String, JGroupsGroup> owners = new ConcurrentSkipListMap<>();

  /**
   * Maps a group's name to the object that receives the group's events. Only the loop changes this
   * map, in queue order. So a process that leaves and joins again gets no events from before.
   */
  private final TreeMap<String, JGroupsGroup> heard = new TreeMap<>();

  private final Thread loop;
  private int held;
  private volatile boolean running = true;

  private JGroupsEngine(JGroupsOptions options) throws EngineException {
    this.self = options.self();
    this.channel = new Channel(options, new Upward());
    this.sequencing = new MessageSequencer(channel.address(), new Ordered());
    this.groups =
        new MachineRunner<>(
            "groups",
            self,
            channel.incarnation(),
            new ProcessGroupMachine(),
            ProcessGroupState.initial(self, channel.incarnation(), options.quorum()),
            ProcessGroupInvariants.ALL,
            Trace.NONE);
    this.loop = Thread.ofPlatform().daemon().name("cluster-" + self).unstarted(this::run);
    mailbox.readBy(loop);
  }

  /**
   * Starts the engine, which forms its own view or joins the view of the other nodes.
   *
   * @throws EngineException if the port can't be bound, if the other nodes have another key or
   *     protocol version, or if a node of this name is in the cluster already
   */
  public static JGroupsEngine open(JGroupsOptions options) throws EngineException {
    JGroupsEngine engine = new JGroupsEngine(options);
    engine.loop.start();
    try {
      engine.channel.connect();
    } catch (EngineException e) {
      engine.close();
      throw e;
    }
    return engine;
  }

  @Override
  public NodeName self() {
    return self;
  }

  @Override
  public ImmutableSortedSet<String> strangers() {
    return channel.strangers();
  }

  @Override
  public Group join(String group, EngineListener listener) throws EngineException {
    JGroupsGroup joined = new JGroupsGroup(this, group, listener);
    if (!running) {
      throw new EngineException("the engine of node " + self + " has stopped; open a new one");
    }
    if (owners.putIfAbsent(group, joined) != null) {
      throw new EngineException(
          "a process of node " + self + " is in group " + group + " already; close that first");
    }
    mailbox.add(() -> {
      heard.put(group, joined);
      step(new ProcessGroupEvent.JoinRequested(group));
    });
    return joined;
  }

  @Override
  public void expel(io.systole.kernel.View view, ImmutableSortedSet<NodeName> lost) {
    lost.forEach(node -> channel.send(null, new PowerLossReport(view.id(), node).write()));
  }

  @Override
  public void close() {
    if (running) {
      running = false;
      owners.values().forEach(JGroupsGroup::mute);
      channel.close();
      mailbox.open();
      mailbox.add(() -> {});
    }
    if (!mailbox.isReader()) {
      Uninterruptibles.joinUninterruptibly(loop, END_OF_THREADS);
    }
  }

  /** Returns the channel, for tests that inject faults into it. */
  Channel channel() {
    return channel;
  }

  void send(String group, Element message) {
    Runnable letter = () -> step(new ProcessGroupEvent.SendRequested(group, message));
    if (mailbox.isReader()) {
      mailbox.add(letter);
    } else {
      channel.awaitRoom();
      mailbox.addMessage(letter);
    }
  }

  void leave(JGroupsGroup group) {
    if (owners.remove(group.name(), group)) {
      mailbox.add(() -> {
        heard.remove(group.name(), group);
        step(new ProcessGroupEvent.LeaveRequested(group.name()));
      });
    }
  }

  private void run() {
    try {
      while (running) {
        Runnable letter = mailbox.next(TRANSFER_OVERDUE);
        if (letter != null) {
          letter.run();
        } else if (groups.state().phase() instanceof ProcessGroupState.Phase.Transferring) {
          step(new ProcessGroupEvent.TransferOverdue());
        }
      }
    } catch (InterruptedException | RuntimeException e) {
      // After a failure, the engine's state is unreliable. Leave the cluster, so others recover.
      LOG.log(Level.SEVERE, "the cluster engine of node " + self + " stops", e);
      lost("the engine failed: " + e);
    }
  }

  private void step(ProcessGroupEvent event) {
    for (ProcessGroupEffect effect :
        groups.step(event, new StepCause.Local("engine")).step().effects()) {
      switch (effect) {
        case ProcessGroupEffect.Multicast multicast -> multicast(multicast.message());
        case ProcessGroupEffect.TellView told ->
            owner(told.group())
                .ifPresent(owner -> owner.notifyListener(l -> l.viewChanged(told.view())));
        case ProcessGroupEffect.Deliver message ->
            owner(message.group())
                .ifPresent(owner ->
                    owner.notifyListener(l -> l.delivered(message.sender(), message.payload())));
        case ProcessGroupEffect.TellDisconnected told ->
            owner(told.group()).ifPresent(owner -> end(owner, told.reason()));
      }
    }
    int waiting = groups.state().waiting().size();
    if (waiting != held) {
      held = waiting;
      channel.hold(waiting);
    }
  }

  private void multicast(NodeMessage message) {
    try {
      sequencing.send(self, message);
    } catch (GroupCodec.TooLargeException e) {
      if (!(message.body() instanceof GroupMessage.Said said)) {
        throw new IllegalStateException("a node's own message is too large", e);
      }
      // The message is too large. Disconnect the sender from its group, so that it notices.
      owner(said.group()).ifPresent(owner -> end(owner, String.valueOf(e.getMessage())));
    }
  }

  private void end(JGroupsGroup owner, String reason) {
    owner.end(reason);
    leave(owner);
  }

  private Optional<JGroupsGroup> owner(String group) {
    return Optional.ofNullable(heard.get(group));
  }

  private void lost(String reason) {
    if (running) {
      running = false;
      new TreeMap<>(owners).values().forEach(owner -> owner.end(reason));
      channel.close();
      mailbox.open();
    }
  }

  private final class Ordered implements MessageSequencer.Sink {

    @Override
    public void entered(NodeView view) {
      channel.entered();
      step(new ProcessGroupEvent.NodesChanged(view));
    }

    @Override
    public void delivered(NodeName sender, NodeMessage message) {
      step(new ProcessGroupEvent.Received(sender, message));
    }

    @Override
    public void waits(String reason) {
      channel.waits(reason);
    }

    @Override
    public void lost(String reason) {
      JGroupsEngine.this.lost(reason);
    }

    @Override
    public void send(@Nullable Address to, byte[] bytes) {
      channel.send(to, bytes);
    }
  }

  private final class Upward implements Channel.Listener {

    @Override
    public void entered(View view) {
      mailbox.add(() -> sequencing.entered(view));
    }

    @Override
    public void arrived(Address from, SequencerEnvelope envelope) {
      mailbox.addMessage(() -> sequencing.arrived(from, envelope));
    }

    @Override
    public void lost(String reason) {
      mailbox.add(() -> JGroupsEngine.this.lost(reason));
    }
  }
}

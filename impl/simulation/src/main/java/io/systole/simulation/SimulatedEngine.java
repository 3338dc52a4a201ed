package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.EpochMessage;
import io.systole.daemons.runtime.ViewConfirmations;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One of a daemon's connections to the simulated network. It also checks that what it delivers
 * reaches the daemon's machine.
 */
final class SimulatedEngine implements ClusterEngine {

  /** Enough for a daemon that has closed its link to leave the groups. */
  private static final Duration LEAVING = Duration.ofMillis(100);

  private final SimNode node;
  private final Daemon daemon;
  private final List<Membership> memberships = new ArrayList<>();

  SimulatedEngine(SimNode node, Daemon daemon) {
    this.node = node;
    this.daemon = daemon;
  }

  @Override
  public NodeName self() {
    return node.name();
  }

  @Override
  public Group join(String group, EngineListener listener) throws EngineException {
    Membership membership = new Membership(group, listener);
    membership.place =
        Optional.of(
            membership.isOfEpochs()
                ? node.joinEpochs(daemon.kind(), membership)
                : daemon.process().join(group, membership));
    memberships.add(membership);
    return membership;
  }

  @Override
  public void expel(View view, ImmutableSortedSet<NodeName> lost) {
    Cluster cluster = node.cluster();
    if (hangs()) {
      return;
    }
    ImmutableList<NodeName> running = cluster.network().expel(self(), view.id(), lost);
    if (!running.isEmpty() && !cluster.conditions().devicesReportOff()) {
      cluster.promises().broken(Promise.NO_HEALTHY_NODE_IS_DROPPED, self() + " expels " + running);
    }
  }

  @Override
  public void close() {
    memberships.forEach(Membership::close);
  }

  void dropFromEpochs() {
    for (Membership membership : memberships) {
      if (membership.isOfEpochs() && membership.place.isPresent()) {
        membership.close();
        membership.disconnected("the engine has dropped this process");
      }
    }
  }

  private boolean hangs() {
    return node.health().suffers(Sickness.ENGINE_HANGS);
  }

  private final class Membership implements Group, EngineListener {

    private final String group;
    private final EngineListener listener;
    private Optional<Group> place = Optional.empty();

    Membership(String group, EngineListener listener) {
      this.group = group;
      this.listener = listener;
    }

    boolean isOfEpochs() {
      return group.equals(EpochMessage.GROUP);
    }

    /** The fencers' questions, watchdogs and heartbeat keys pass no machine that is observed. */
    private boolean isOfMachine() {
      return !isOfEpochs()
          && !group.equals("fence-questions")
          && !group.equals("watchdog")
          && !group.equals("evidence");
    }

    @Override
    public void multicast(Element message) {
      if (!hangs()) {
        node.cluster().wire().multicast(message);
        place.ifPresent(joined -> joined.multicast(message));
      }
    }

    @Override
    public void close() {
      place.ifPresent(Group::close);
      place = Optional.empty();
    }

    @Override
    public void viewChanged(View formed) {
      View view =
          node.cluster().conditions().votes().map(votes -> votes.counted(formed)).orElse(formed);
      pass(isOfMachine(), view, () -> listener.viewChanged(view));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      boolean newEpoch =
          isOfEpochs()
              && !message.is(EpochMessage.WANTED.name())
              && !EpochMessage.isRepeated(message);
      pass(
          (isOfMachine() && !message.is(ViewConfirmations.ECHO)) || newEpoch,
          message,
          () -> listener.delivered(sender, node.understood(message)));
    }

    /** The other roles end when they are cut off. */
    @Override
    public void disconnected(String reason) {
      if (hangs()) {
        return;
      }
      long before = daemon.observer().steps();
      listener.disconnected(reason);
      if (daemon.kind() == Role.CIB && place.isPresent()) {
        daemon.loop().post("check", () -> expectStep(before, reason));
      }
    }

    private void pass(boolean needsStep, Object news, Runnable delivery) {
      if (hangs()) {
        return;
      }
      long before = daemon.observer().steps();
      delivery.run();
      if (needsStep) {
        daemon.loop().post("check", () -> expectStepUnlessLeaving(before, news));
      }
    }

    private void expectStepUnlessLeaving(long before, Object news) {
      if (daemon.observer().steps() == before) {
        daemon.process().after(LEAVING, () -> place.ifPresent(_ -> missed(news)));
      }
    }

    private void expectStep(long before, Object news) {
      if (daemon.observer().steps() == before) {
        missed(news);
      }
    }

    private void missed(Object news) {
      node.cluster()
          .promises()
          .broken(
              Promise.SHELLS_ARE_FAITHFUL,
              node.nameOf(daemon.kind()) + " took no step for this of " + group + ": " + news);
    }
  }
}

package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.TreeMap;

/**
 * The state of the DC after a complete join round.
 *
 * @param epoch of the round
 * @param members the nodes that take orders
 * @param quorate whether it acts for the whole cluster
 * @param stage of asking the scheduler and running its transition
 * @param wanted why the scheduler has to be asked once that is possible; empty if it has not
 * @param asked the number of the last question
 * @param held whether scheduling waits for controllers that are being restarted
 * @param owed names of attributes, after their node's, that the scheduler should see before it
 *     decides
 * @param fencing the action of the current transition by which each node is being fenced
 * @param fencingFailed whether a fencing has failed since the scheduler was last asked
 * @param fenced nodes that were fenced in this round, so that their history is gone on purpose
 */
public record DcState(
    Epoch epoch,
    ImmutableSortedSet<NodeName> members,
    boolean quorate,
    Stage stage,
    String wanted,
    long asked,
    boolean held,
    ImmutableSortedSet<String> owed,
    ImmutableSortedMap<NodeName, Integer> fencing,
    boolean fencingFailed,
    ImmutableSortedSet<NodeName> fenced) {

  /** How far the DC is from a new CIB to nothing left to do. */
  public enum Stage {
    /** The members' states are on their way into the CIB. */
    SETTLING,
    /** Nothing is under way. */
    IDLE,
    /** The scheduler is thinking. */
    ASKED,
    /** A transition is under way. */
    RUNNING
  }

  static DcState begin(
      Epoch epoch, ImmutableSortedSet<NodeName> members, boolean quorate, boolean held) {
    return new DcState(
        epoch,
        members,
        quorate,
        Stage.SETTLING,
        "a round is complete",
        0,
        held,
        ImmutableSortedSet.of(),
        ImmutableSortedMap.of(),
        false,
        ImmutableSortedSet.of());
  }

  DcState at(Stage newStage) {
    return new DcState(
        epoch,
        members,
        quorate,
        newStage,
        wanted,
        asked,
        held,
        owed,
        fencing,
        fencingFailed,
        fenced);
  }

  DcState wanting(String reason) {
    return new DcState(
        epoch, members, quorate, stage, reason, asked, held, owed, fencing, fencingFailed, fenced);
  }

  DcState asking(long number) {
    return new DcState(
        epoch, members, quorate, Stage.ASKED, "", number, held, owed, fencing, false, fenced);
  }

  DcState released() {
    return new DcState(
        epoch, members, quorate, stage, wanted, asked, false, owed, fencing, fencingFailed, fenced);
  }

  DcState fencing(NodeName node, int action) {
    TreeMap<NodeName, Integer> more = new TreeMap<>(fencing);
    more.put(node, action);
    return fencing(more);
  }

  DcState notFencing(NodeName node) {
    TreeMap<NodeName, Integer> rest = new TreeMap<>(fencing);
    rest.remove(node);
    return fencing(rest);
  }

  DcState notFencing() {
    return fencing(new TreeMap<>());
  }

  DcState down(NodeName node) {
    return new DcState(
        epoch,
        ImmutableSortedSet.copyOf(Sets.difference(members, ImmutableSortedSet.of(node))),
        quorate,
        stage,
        wanted,
        asked,
        held,
        owed,
        fencing,
        fencingFailed,
        ImmutableSortedSet.copyOf(Sets.union(fenced, ImmutableSortedSet.of(node))));
  }

  DcState owing(NodeName node, String attribute) {
    ImmutableSortedSet<String> one = ImmutableSortedSet.of(node + " " + attribute);
    return owing(ImmutableSortedSet.copyOf(Sets.union(owed, one)));
  }

  DcState notOwing(NodeName node, String attribute) {
    ImmutableSortedSet<String> one = ImmutableSortedSet.of(node + " " + attribute);
    return owing(ImmutableSortedSet.copyOf(Sets.difference(owed, one)));
  }

  DcState owing(ImmutableSortedSet<String> newOwed) {
    return new DcState(
        epoch,
        members,
        quorate,
        stage,
        wanted,
        asked,
        held,
        newOwed,
        fencing,
        fencingFailed,
        fenced);
  }

  DcState failedToFence() {
    return new DcState(
        epoch, members, quorate, stage, wanted, asked, held, owed, fencing, true, fenced);
  }

  private DcState fencing(TreeMap<NodeName, Integer> newFencing) {
    return new DcState(
        epoch,
        members,
        quorate,
        stage,
        wanted,
        asked,
        held,
        owed,
        ImmutableSortedMap.copyOf(newFencing),
        fencingFailed,
        fenced);
  }
}

package io.systole.scheduler.simulate;

import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.values.Score;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Runs a graph as the DC would if every action finished at once. An action is ready when all its
 * inputs are complete. The runner keeps the ready actions in a queue, so its cost grows only with
 * the number of actions and inputs.
 */
final class GraphRunner {

  private final List<Synapse> synapses;
  private final int[] waitsFor;
  private final List<List<Integer>> followers = new ArrayList<>();
  private PriorityQueue<Integer> round = new PriorityQueue<>();
  private PriorityQueue<Integer> nextRound = new PriorityQueue<>();
  private boolean aborted;

  interface Executor {
    boolean execute(Synapse synapse);
  }

  enum End {
    COMPLETE,
    /** Some actions wait for each other. */
    STUCK
  }

  GraphRunner(GraphDocument graph) {
    this.synapses = graph.synapses();
    this.waitsFor = new int[synapses.size()];
    Map<Integer, Integer> positions = new LinkedHashMap<>();
    for (int i = 0; i < synapses.size(); i++) {
      positions.put(synapses.get(i).actionId(), i);
      followers.add(new ArrayList<>());
    }
    for (int i = 0; i < synapses.size(); i++) {
      for (int input : synapses.get(i).inputs()) {
        Integer position = positions.get(input);
        if (position == null) {
          throw new IllegalStateException(
              "action "
                  + synapses.get(i).actionId()
                  + " waits for "
                  + input
                  + ", which is not"
                  + " in the graph");
        }
        followers.get(position).add(i);
        waitsFor[i]++;
      }
      if (waitsFor[i] == 0) {
        round.add(i);
      }
    }
  }

  /** Runs the graph as {@code crm_simulate} does: a failed action ends the transition. */
  End run(Executor executor) {
    return run(executor, true);
  }

  /** Runs the graph as a DC does: a failed action blocks only the actions that wait for it. */
  End runBesideFailures(Executor executor) {
    return run(executor, false);
  }

  private End run(Executor executor, boolean endsAtFailure) {
    int done = 0;
    while (!round.isEmpty()) {
      while (!round.isEmpty()) {
        int position = round.poll();
        Synapse synapse = synapses.get(position);
        if (aborted && endsAtFailure && synapse.priority() < Score.INFINITY) {
          continue;
        }
        done++;
        boolean succeeded = executor.execute(synapse);
        aborted |= !succeeded;
        confirm(position, succeeded);
      }
      PriorityQueue<Integer> empty = round;
      round = nextRound;
      nextRound = empty;
    }
    return done == synapses.size() || aborted ? End.COMPLETE : End.STUCK;
  }

  /**
   * Unblocks the actions that wait for this one. After a failure, it unblocks only those with
   * priority INFINITY, such as the pseudo action that marks the end of a clone's start.
   */
  private void confirm(int position, boolean succeeded) {
    for (int follower : followers.get(position)) {
      if (!succeeded && synapses.get(follower).priority() < Score.INFINITY) {
        continue;
      }
      waitsFor[follower]--;
      if (waitsFor[follower] == 0) {
        (follower > position ? round : nextRound).add(follower);
      }
    }
  }
}

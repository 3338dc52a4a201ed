package io.systole.protocol.operations;

import com.google.common.collect.ComparisonChain;
import io.systole.cib.history.LedgerEntry;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The orders that wait for admission. Orders share a queue if the same operation limits apply to
 * them. So the ledger can skip a whole queue when its first order exceeds a limit.
 *
 * @param queues maps a queue's key to its sorted orders
 * @param arrivals how many orders the current plan has requested
 */
public record WaitingOrders(TreePMap<String, TreePSet<Turn>> queues, int arrivals) {
  static final WaitingOrders NONE = new WaitingOrders(TreePMap.empty(), 0);

  /** A waiting order. Urgent orders sort first and probes last; then priority and age decide. */
  public record Turn(OrderRequest request, int arrival) implements Comparable<Turn> {
    @Override
    public int compareTo(Turn other) {
      return ComparisonChain.start()
          .compareTrueFirst(request.urgent(), other.request.urgent())
          .compareFalseFirst(call().isProbe(), other.call().isProbe())
          .compare(other.request.priority(), request.priority())
          .compare(arrival, other.arrival)
          .result();
    }

    LedgerEntry.Call call() {
      return request.intent().call();
    }

    /** Selects the order's queue. Orders with equal keys count against the same limits. */
    private String queue() {
      LedgerEntry.Call call = call();
      return String.join(
          " ",
          call.node().value(),
          call.performer().value(),
          call.recurs() ? "" : call.operation(),
          Boolean.toString(call.activates()),
          Boolean.toString(call.agent().isConnection()),
          Boolean.toString(request.urgent()));
    }
  }

  public boolean isEmpty() {
    return queues.isEmpty();
  }

  WaitingOrders plus(OrderRequest request) {
    Turn turn = new Turn(request, arrivals);
    return new WaitingOrders(queues.plus(turn.queue(), queueOf(turn).plus(turn)), arrivals + 1);
  }

  WaitingOrders minus(Turn turn) {
    TreePSet<Turn> rest = queueOf(turn).minus(turn);
    return new WaitingOrders(
        rest.isEmpty() ? queues.minus(turn.queue()) : queues.plus(turn.queue(), rest), arrivals);
  }

  List<Turn> heads() {
    return queues.values().stream().map(TreePSet::first).toList();
  }

  Optional<Turn> behind(Turn turn) {
    return Optional.ofNullable(queueOf(turn).higher(turn));
  }

  private TreePSet<Turn> queueOf(Turn turn) {
    return queues.getOrDefault(turn.queue(), TreePSet.empty());
  }
}

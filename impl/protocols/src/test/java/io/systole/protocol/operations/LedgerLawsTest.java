package io.systole.protocol.operations;

import static io.systole.protocol.operations.SampleOrders.ABSENT;
import static io.systole.protocol.operations.SampleOrders.N1;
import static io.systole.protocol.operations.SampleOrders.N2;
import static io.systole.protocol.operations.SampleOrders.REMOTE;
import static io.systole.protocol.operations.SampleOrders.call;
import static io.systole.protocol.operations.SampleOrders.intent;
import static io.systole.protocol.operations.SampleOrders.key;
import static io.systole.protocol.operations.SampleOrders.limits;
import static io.systole.protocol.operations.SampleOrders.unheard;
import static io.systole.protocol.operations.SampleOrders.withKept;
import static io.systole.protocol.operations.SampleOrders.withOwnPlaces;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Laws that hold for any sequence of events, judged by the ledger's effects. */
class LedgerLawsTest {
  private static final int STEPS = 300;

  @Property(tries = 200)
  void ordersAreRecordedSentOnceAndEndedByAReport(@ForAll long seed) {
    Run run = new Run(new Random(seed));
    for (int i = 0; i < STEPS; i++) {
      run.take(run.draw());
    }
  }

  /** A ledger with its CIB and timers. */
  private static final class Run {
    private final Random random;
    private final Set<TransitionKey> wanted = new TreeSet<>();
    private final Set<TransitionKey> deadlines = new TreeSet<>();
    private LedgerState state = LedgerState.CLOSED;
    private ImmutableList<LedgerEntry> cib = ImmutableList.of();
    private Optional<ImmutableList<LedgerEntry>> write = Optional.empty();
    private int requests;

    Run(Random random) {
      this.random = random;
    }

    LedgerEvent draw() {
      TransitionKey recent = key(requests - random.nextInt(8));
      return switch (random.nextInt(20)) {
        case 0, 1 -> new LedgerEvent.LedgerOpened(cib, ImmutableList.of());
        case 2 ->
            random.nextInt(5) == 0 ? new LedgerEvent.LedgerClosed() : new LedgerEvent.PlanDropped();
        case 3 -> new LedgerEvent.NodeFenced(oneOf(N1, N2, REMOTE));
        case 4 -> new LedgerEvent.EntryReleased(recent);
        case 5 -> new LedgerEvent.DeadlinePassed(recent);
        case 6, 7, 8 -> new LedgerEvent.OperationEnded(recent, oneOf(LedgerEntryOutcome.values()));
        case 9, 10, 11 -> new LedgerEvent.LedgerWritten();
        case 12, 13, 14 -> new LedgerEvent.DispatchDue(drawLimits(), requests);
        default -> new LedgerEvent.OrderRequested(drawRequest());
      };
    }

    void take(LedgerEvent event) {
      LedgerState before = state;
      Step<LedgerState, LedgerEffect> step = new Ledger().step(before, event);
      state = step.state();
      if (step.refusal().isPresent()) {
        assertEquals(before, state);
        return;
      }
      switch (event) {
        case LedgerEvent.OrderRequested(OrderRequest request) -> wanted.add(request.intent().key());
        case LedgerEvent.PlanDropped _ -> wanted.clear();
        case LedgerEvent.DispatchDue due -> assertAdmitsByTurn(before, due.limits());
        case LedgerEvent.LedgerWritten _ -> {
          cib = write.orElseThrow();
          write = Optional.empty();
        }
        case LedgerEvent.LedgerClosed _ -> {
          wanted.clear();
          write = Optional.empty();
        }
        default -> {}
      }
      step.effects().forEach(this::carryOut);
      assertEquals(ImmutableList.of(), LedgerInvariants.ALL.broken(state));
      assertEquals(
          ImmutableList.copyOf(deadlines), Lists.transform(state.underWay(), LedgerEntry::key));
      for (LedgerEntry intent : before.underWay()) {
        assertEquals(ends(event, intent), state.underWay(intent.key()).isEmpty(), event::toString);
      }
    }

    private static boolean ends(LedgerEvent event, LedgerEntry intent) {
      return switch (event) {
        case LedgerEvent.OperationEnded ended -> ended.key().equals(intent.key());
        case LedgerEvent.NodeFenced(NodeName node) ->
            node.equals(intent.call().node()) || node.equals(intent.call().performer());
        default -> event instanceof LedgerEvent.LedgerClosed;
      };
    }

    private void carryOut(LedgerEffect effect) {
      switch (effect) {
        case LedgerEffect.WriteLedger next -> {
          assertEquals(Optional.empty(), write);
          write = Optional.of(next.entries());
        }
        case LedgerEffect.SendOrder(LedgerEntry intent) -> {
          assertTrue(wanted.remove(intent.key()), "it was withdrawn, or sent before");
          assertEquals(intent.call().hasEffect(), cib.contains(intent));
        }
        case LedgerEffect.StartDeadline(LedgerEntry intent) -> deadlines.add(intent.key());
        case LedgerEffect.CancelDeadline(TransitionKey key) -> deadlines.remove(key);
        case LedgerEffect.AskExecutor _,
            LedgerEffect.ReportEnd _,
            LedgerEffect.ReportRefusal _,
            LedgerEffect.ReportOpenClaim _ -> {}
      }
    }

    /** The heads of the queues give the same result as a pass over all waiting orders. */
    private void assertAdmitsByTurn(LedgerState before, OrderAdmissionLimits limits) {
      Set<WaitingOrders.Turn> turns = new TreeSet<>();
      before.waiting().queues().values().forEach(turns::addAll);
      OpenOperationCounter occupancy = new OpenOperationCounter(limits, before.entries().values());
      ClaimGuard guard = new ClaimGuard(before.holdings(), before.entries().values());
      Set<TransitionKey> expected = new TreeSet<>(before.entries().keySet());
      for (WaitingOrders.Turn turn : turns) {
        LedgerEntry order = turn.request().intent();
        if (occupancy.hasPlaceFor(turn.request())
            && !occupancy.isBusy(turn.call())
            && !guard.overlaps(order)
            && guard.objection(order).isEmpty()) {
          guard.take(order);
          occupancy.take(turn.call());
          expected.add(turn.request().intent().key());
        }
      }
      assertEquals(expected, state.entries().keySet());
    }

    private OrderRequest drawRequest() {
      LedgerEntry.Call call =
          call(
              oneOf("a", "b", "c", "connection", "device"),
              oneOf("start", "stop", "migrate_to", "notify", "probe", "monitor", "cancel"),
              oneOf(N1, N1, N2, REMOTE, ABSENT));
      requests++;
      LedgerEntry entry = withKept(intent(requests, call), random.nextBoolean());
      return new OrderRequest(entry, random.nextInt(6) == 0, random.nextInt(3));
    }

    private OrderAdmissionLimits drawLimits() {
      OrderAdmissionLimits base = limits(oneOf(1, 2, 9), oneOf(0, 0, 3), oneOf(-1, 1));
      return oneOf(base, unheard(base), withOwnPlaces(base, 1));
    }

    @SafeVarargs
    private <T> T oneOf(T... values) {
      return values[random.nextInt(values.length)];
    }
  }
}

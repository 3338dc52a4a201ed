package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.kernel.Trace;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibMessage;
import io.systole.protocol.cib.CibReplica;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.FencingRecord;
import io.systole.protocol.fencing.FencingState;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Clusters that are broken on purpose, each in a way that a promise forbids. */
final class Saboteurs {

  private Saboteurs() {}

  /** Power switches report success without cutting the power. */
  static final Sabotage LYING_SWITCHES =
      new Sabotage() {
        @Override
        public boolean switchesLie() {
          return true;
        }
      };

  /** After a crash, disks lack the changes that they had confirmed. */
  static final Sabotage LYING_DISKS =
      new Sabotage() {
        @Override
        public boolean disksLie() {
          return true;
        }
      };

  /** Fencing is disabled, although the checks demand it. */
  static final Sabotage NO_FENCING =
      new Sabotage() {
        @Override
        public Cib configured(Cib cib) {
          return assertDoesNotThrow(() -> Cib.of(withoutFencing(cib.root())));
        }
      };

  /** The scheduler receives a CIB with fencing disabled, regardless of the configuration. */
  static final Sabotage PLANS_WITHOUT_FENCING = scheduling(Saboteurs::withoutFencing);

  /** The scheduler receives a CIB without resources. */
  static final Sabotage NO_RESOURCES =
      scheduling(
          cib -> edited(cib, e -> e.is("resources") ? e.withChildren(ImmutableList.of()) : e));

  /** One replica is seen to make something else of a change of the configuration. */
  static final Sabotage OTHER_CHANGES =
      observing(
          "n2",
          step ->
              step.event() instanceof CibEvent.Delivered(_, CibMessage.Propose propose)
                      && !propose.change().isAboutStatus()
                  ? remade(step, bumpedInstead(step, propose))
                  : step);

  /** An executor is seen to take every order. */
  static final Sabotage OBEDIENT_EXECUTOR =
      observing(
          "n2",
          step -> step.event() instanceof ExecutorEvent.Ordered ? remade(step, step.post()) : step);

  /** A fencer is seen to take up finished operations again when a node comes or goes. */
  static final Sabotage FORGETFUL_FENCER =
      observing(
          "n2",
          step ->
              step.event() instanceof FencingEvent.ViewChanged
                  ? remade(step, pendingAgain((FencingState) step.post()))
                  : step);

  /** A controller dies of the scheduler's answer. */
  static final Sabotage FRAGILE_CONTROLLER =
      observing(
          "n1",
          step -> {
            if (step.event() instanceof ControllerEvent.Scheduled) {
              throw new IllegalStateException("broken on purpose");
            }
            return step;
          });

  private static Sabotage observing(String node, UnaryOperator<Trace.TracedStep> remade) {
    return new Sabotage() {
      @Override
      public Trace.TracedStep observed(Trace.TracedStep step) {
        return step.node().value().equals(node) ? remade.apply(step) : step;
      }
    };
  }

  private static CibState bumpedInstead(Trace.TracedStep step, CibMessage.Propose propose) {
    CibMessage other =
        new CibMessage.Propose(
            propose.epoch(), propose.request(), CibChange.of(new CibEdit.Bump()));
    return new CibReplica()
        .step((CibState) step.pre(), new CibEvent.Delivered(new NodeName("n1"), other))
        .state();
  }

  /** The step as one that was not refused and has led to {@code post}. */
  private static Trace.TracedStep remade(Trace.TracedStep step, Object post) {
    return new Trace.TracedStep(
        step.machine(),
        step.node(),
        step.incarnation(),
        step.seq(),
        step.event(),
        step.cause(),
        step.sends(),
        step.pre(),
        post,
        step.effects(),
        Optional.empty());
  }

  private static Sabotage scheduling(UnaryOperator<Element> remade) {
    return new Sabotage() {
      @Override
      public Element requested(Element request) {
        return request.is("schedule") ? remade.apply(request) : request;
      }
    };
  }

  private static Element withoutFencing(Element cib) {
    return edited(cib, e -> e.id().equals("option-fencing") ? e.with("value", "false") : e);
  }

  private static Element edited(Element element, UnaryOperator<Element> edit) {
    Element here = edit.apply(element);
    return here.withChildren(
        here.children().stream()
            .map(child -> edited(child, edit))
            .collect(ImmutableList.toImmutableList()));
  }

  private static FencingState pendingAgain(FencingState state) {
    ImmutableSortedMap.Builder<io.systole.protocol.fencing.OperationId, FencingRecord> records =
        ImmutableSortedMap.naturalOrder();
    state
        .history()
        .records()
        .forEach((id, r) ->
            records.put(
                id,
                new FencingRecord(
                    r.id(), r.aim(), r.client(), r.startedMillis(), r.asOf(), Optional.empty())));
    return new FencingState(
        state.self(),
        state.incarnation(),
        state.surroundings(),
        state.configuration(),
        state.counter(),
        state.rounds(),
        state.calls(),
        state.inquiries(),
        state.leading(),
        new FencingHistory(records.buildOrThrow()));
  }
}

package io.systole.daemons.controller;

import io.systole.daemons.inquiry.NodeInquiries;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.controller.Timer;
import io.systole.xml.Element;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Answers a client that asks whether the DC is idle. An idle DC returns its CIB's version. */
record DcIdleQueryHandler(
    Supplier<ControllerState> state, KeyedTimers<Timer> timers, NodeInquiries.Answerer others)
    implements NodeInquiries.Answerer {

  @Override
  public void answer(Element question, Consumer<Element> receiver) {
    if (!question.is("rest")) {
      others.answer(question, receiver);
    } else if (state.get().isRestingDc() && !triesAgain()) {
      receiver.accept(state.get().status().cib().version().writtenTo(Element.of("rest")));
    } else {
      receiver.accept(NodeInquiries.failure("it is no DC, or has work to do"));
    }
  }

  private boolean triesAgain() {
    return timers.isRunning(Timer.of(Timer.Kind.SCHEDULE_RETRY))
        || timers.isRunning(Timer.of(Timer.Kind.FENCING_RETRY));
  }
}

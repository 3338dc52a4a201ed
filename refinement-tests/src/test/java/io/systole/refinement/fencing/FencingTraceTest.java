package io.systole.refinement.fencing;

import com.google.common.collect.ImmutableSet;
import io.systole.conformance.TraceValidator;
import io.systole.conformance.tlc.TlcException;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingMachine;
import io.systole.protocol.fencing.FencingState;
import io.systole.refinement.spec.WalkCheck;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A long run of three fencers conforms to their specification, step by step. */
@Tag("slow")
class FencingTraceTest {

  private static final List<Integer> RARE_WALKS = List.of(1, 13, 22, 23);

  @Test
  void walksAreAsSpecified() throws TlcException, IOException {
    new WalkCheck<FencingState, FencingEvent, FencingEffect>(
            new WalkCheck.Walks("fencing", "MCFencing", "MCFencing", 24, 700),
            FencingTexts::without,
            ImmutableSet.of("ViewChanged", "MessageDelivered"),
            new TraceValidator.Form<>(
                "TraceStep",
                FencingState.class,
                FencingEvent.class,
                FencingEffect.class,
                FencingModels.BINDING.values().names(),
                FencingModels.BINDING))
        .walk(
            walk ->
                new FencingComposition(
                    FencingModels.large(),
                    FencingModels.BINDING,
                    walk.watched(new FencingMachine(), FencingState::self)),
            RARE_WALKS);
  }
}

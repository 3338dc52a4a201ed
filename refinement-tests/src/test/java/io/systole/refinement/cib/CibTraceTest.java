package io.systole.refinement.cib;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.TraceValidator;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tlc.TlcException;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibReplica;
import io.systole.protocol.cib.CibState;
import io.systole.refinement.spec.WalkCheck;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A long run of three replicas conforms to their specification, step by step. */
@Tag("slow")
class CibTraceTest {

  private static final List<Integer> RARE_WALKS = List.of(0, 1, 8, 51, 58, 59);
  private static final NodeNumbering NAMES = NodeNumbering.count(3);

  @Test
  void walksAreAsSpecified() throws TlcException, IOException {
    CibBounds bounds =
        new CibBounds(
            NAMES,
            2,
            false,
            ImmutableSortedSet.of("bad", "conf", "same", "stat"),
            new CibBounds.Rounds(NAMES.all(), NAMES.all(), ImmutableSortedSet.of("FALSE", "TRUE")),
            NAMES.all(),
            new CibBounds.Limits(5, 4, 40, 2, 12, 1, true));
    new WalkCheck<CibState, CibEvent, CibEffect>(
            // A change that is made for the second time is none that the model has.
            new WalkCheck.Walks("cib", "MCCib", "MCCib", 60, 250, ImmutableSet.of("EDIT_REFUSED")),
            UnaryOperator.identity(),
            ImmutableSet.of("ViewChanged", "Delivered", "Stored"),
            new TraceValidator.Form<>(
                "TraceStep",
                CibState.class,
                CibEvent.class,
                CibEffect.class,
                NAMES,
                CibComposition.bindingOf(bounds)))
        .walk(
            walk -> new CibComposition(bounds, walk.watched(new CibReplica(), CibState::self)),
            RARE_WALKS);
  }
}

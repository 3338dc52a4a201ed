package io.systole.refinement.join;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.TraceValidator;
import io.systole.conformance.binding.JoinBinding;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tlc.TlcException;
import io.systole.protocol.join.Join;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinState;
import io.systole.refinement.spec.WalkCheck;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A long run of three nodes, one with another protocol version, conforms to the specification. */
@Tag("slow")
class JoinTraceTest {

  private static final List<Integer> RARE_WALKS = List.of(0, 2, 3, 4, 7, 9, 12, 25, 53, 56, 78, 79);
  private static final NodeNumbering NAMES = NodeNumbering.count(3);
  private static final JoinBounds BOUNDS =
      new JoinBounds(
          3,
          ImmutableSortedSet.of("2"),
          3,
          3,
          12,
          12,
          5,
          ImmutableSortedSet.of(
              "CibLost",
              "EpochSeen",
              "Late",
              "Lost",
              "Overdue",
              "Remembered",
              "Restarted",
              "RoundWanted",
              "Stray",
              "SynchroniseFailed"));

  @Test
  void walksAreAsSpecified() throws TlcException, IOException {
    new WalkCheck<JoinState, JoinEvent, JoinEffect>(
            new WalkCheck.Walks("join", "MCJoin", "MCJoinVersions", 80, 300),
            UnaryOperator.identity(),
            ImmutableSet.of(
                "DcElected",
                "ReceiveAck",
                "ReceiveAnnounce",
                "ReceiveConfirm",
                "ReceiveNack",
                "ReceiveOffer",
                "ReceiveRequest",
                "SendConfirm",
                "Synchronised",
                "ViewChanged"),
            new TraceValidator.Form<>(
                "TraceStepOfVersions",
                JoinState.class,
                JoinEvent.class,
                JoinEffect.class,
                NAMES,
                new JoinBinding(NAMES)))
        .walk(
            walk ->
                new JoinComposition(BOUNDS, node -> walk.watched(new Join(node), _ -> node.self())),
            RARE_WALKS);
  }
}

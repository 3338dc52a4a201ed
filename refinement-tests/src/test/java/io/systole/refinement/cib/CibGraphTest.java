package io.systole.refinement.cib;

import io.systole.protocol.cib.CibReplica;
import io.systole.refinement.graph.Memo;
import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** Replicas have the states and the edges of the models of {@code spec/cib}, and no others. */
class CibGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(
        GraphCheck.of(
            "cib",
            bounds ->
                new CibComposition(
                    CibBounds.of(bounds),
                    Memo.ofMachine(new CibReplica(bounds.number("MaxProposals"))))));
  }
}

package io.systole.protocol.proposals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.proposals.ProposalQueue.Batch;
import io.systole.protocol.status.EditPurpose;
import io.systole.protocol.status.HistoryEdits;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of the queue that look into edits. Its graphs only carry them. */
class ProposalsTest {
  private static final NodeName SELF = new NodeName("n1");
  private static final Epoch EPOCH = new Epoch(3, SELF);
  private static final Element DB = Element.of("lrm_resource", "id", "db");
  private static final Element WEB = Element.of("lrm_resource", "id", "web");

  private final Proposals proposals = new Proposals(Proposals.MAX_WAITING);

  @Test
  void aPlanWaitsUntilTheCibHasTheEditsThatItMustSee() {
    Cib cib = Cib.empty();
    ProposalQueue none = ProposalQueue.NONE;

    assertTrue(none.reaching(cib.version()).isSettledIn(cib));
    assertFalse(none.reaching(new CibVersion(0, 0, 1)).isSettledIn(cib));
    assertTrue(none.propose(batch(EditPurpose.LEDGER), ImmutableList.of()).isSettledIn(cib));
    assertFalse(none.propose(batch(EditPurpose.UPKEEP), ImmutableList.of()).isSettledIn(cib));
  }

  @Test
  void onlyThisNodesOwnEditsFollowItsId() {
    ProposalQueue queue =
        ProposalQueue.NONE
            .plus(batch(EditPurpose.RESULTS, HistoryEdits.dropAll("1"), add("1", DB), add("r", DB)))
            .plus(batch(EditPurpose.UPKEEP, HistoryEdits.dropAll("1")));

    assertEquals(
        List.of(
            batch(EditPurpose.RESULTS, HistoryEdits.dropAll("2"), add("2", DB), add("r", DB)),
            batch(EditPurpose.UPKEEP, HistoryEdits.dropAll("1"))),
        proposals.step(queue, new ProposalsEvent.IdChanged("1", "2")).state().waiting());
  }

  @Test
  void resultsOfOneNodeAndOfOtherResourcesShareAnEdit() {
    CibEdit both =
        HistoryEdits.replace("1", SELF, Element.of("lrm_resources").plus(DB).plus(WEB)).getLast();
    CibEdit drop = HistoryEdits.dropAll("1");

    assertEquals(
        List.of(both, add("1", WEB), add("r", DB), drop, add("r", WEB)),
        HistoryEdits.joined(
            List.of(
                add("1", DB), add("1", WEB), add("1", WEB), add("r", DB), drop, add("r", WEB))));
  }

  private static CibEdit add(String id, Element resource) {
    return HistoryEdits.add(id, SELF, resource);
  }

  private static Batch batch(EditPurpose purpose, CibEdit... edits) {
    return new Batch(purpose, EPOCH, "", ImmutableList.copyOf(edits));
  }
}

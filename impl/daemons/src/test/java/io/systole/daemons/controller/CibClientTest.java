package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.kernel.Epoch;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.cib.TermCodec;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.leadership.TermDecision;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the controller's connection to the CIB manager. */
class CibClientTest extends DaemonClientTests {

  private static final Cib FIRST = Cib.empty();
  private static final ViewId REPLICAS = new ViewId(3, OTHER);
  private static final Element STATE =
      Element.builder("cib-state")
          .attributes("term", "7", "coordinator", "n1", "seen", "8", "seen-coordinator", "n2")
          .attributes("version", "1.2.3", "replicas", "3@n2")
          .attribute("digest", FIRST.digest().toString())
          .build();
  private static final ControllerEffect.ProposeEdits EDITS =
      new ControllerEffect.ProposeEdits(5, Optional.of(EPOCH), ImmutableList.of());

  CibClientTest() {
    super("cib");
  }

  @BeforeEach
  void subscribe() throws InterruptedException {
    daemon.answer("subscribe", FIRST.root());
    daemon.answer("state", STATE);
    assertEquals(FIRST, changed());
    assertInstanceOf(ControllerEvent.CibStateChanged.class, heard.next());
    assertEquals(new ControllerEvent.Connected(LocalDaemon.CIB), heard.next());
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void theStateIsPassedOnWhole(boolean live, boolean synchronised) throws Exception {
    daemon.tell(
        STATE
            .with("live", Boolean.toString(live))
            .with("synchronised", Boolean.toString(synchronised)));
    CibSummary summary = new CibSummary(EPOCH, new CibVersion(1, 2, 3), live, FIRST.digest());
    assertEquals(
        new ControllerEvent.CibStateChanged(
            new HeldCib(summary, REPLICAS), new Epoch(8, OTHER), synchronised, Optional.empty()),
        heard.next());
  }

  @Test
  void aPatchsetCountsIfItGivesTheManagersCib() throws Exception {
    Cib second = Cib.of(FIRST.root().with("have-quorum", "1"));
    daemon.tell(patched(FIRST, second));
    assertEquals(second, changed());
    Cib third = Cib.of(second.root().with("have-quorum", "0"));
    daemon.tell(patched(second, third).with("digest", FIRST.digest().toString()));
    assertEquals(new ControllerEvent.Disconnected(LocalDaemon.CIB), heard.next());
    subscribe();
  }

  @Test
  void aWholeCibIsWhatTheNextPatchsetAppliesTo() throws Exception {
    Cib second = Cib.of(FIRST.root().with("have-quorum", "1"));
    Cib third = Cib.of(second.root().with("dc-uuid", "2"));
    daemon.tell(Element.of("cib-changed").plus(second.root()));
    daemon.tell(patched(second, third));
    assertEquals(List.of(second, third), List.of(changed(), changed()));
  }

  @Test
  void anAcceptedChangeHasItsVersion() throws Exception {
    onLoop(() -> clients.cib().propose(EDITS));
    assertEquals(
        underEpoch("change"), daemon.answer("change", Element.of("changed", "version", "1.2.4")));
    assertEquals(new ControllerEvent.EditsAccepted(5, new CibVersion(1, 2, 4)), heard.next());
  }

  @ParameterizedTest
  @CsvSource({
    "not-synchronised, true",
    "unknown-outcome, true",
    "stale-epoch, false",
    "no-quorum, false",
    "bad-request, false",
    "edit-invalid, false"
  })
  void aRefusalSaysWhetherToTryAgain(String code, boolean again) throws Exception {
    onLoop(() -> clients.cib().propose(EDITS));
    daemon.refuse("change", code);
    assertEquals(new ControllerEvent.EditsRefused(5, again, "no"), heard.next());
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void aSynchronisationEndsAsTheManagerSays(String quorate) throws Exception {
    var order =
        new ControllerEffect.SynchroniseCib(
            EPOCH,
            OTHER,
            REPLICAS,
            quorate.equals("true")
                ? TermDecision.OF_QUORUM
                : TermDecision.none(
                    new ReasonForNoTerm("why", "how", ReasonForNoTerm.Awaits.FENCING)));
    onLoop(() -> clients.cib().synchronise(order));
    Element asked =
        underEpoch("synchronise", "source", "n2", "replicas", "3@n2", "quorate", quorate);
    assertEquals(
        TermCodec.withObstacle(asked, order.decision().obstacle()),
        daemon.refuse("synchronise", "view-changed"));
    assertEquals(new ControllerEvent.CibSynchroniseFailed(EPOCH, "no"), heard.next());
    onLoop(() -> clients.cib().synchronise(order));
    daemon.answer("synchronise", Element.of("synchronised"));
    assertEquals(new ControllerEvent.CibSynchronised(EPOCH), heard.next());
  }

  @Test
  void aRefusedRoundIsTold() throws Exception {
    daemon.tell(underEpoch("round-refused"));
    assertEquals(new ControllerEvent.CibRoundRefused(EPOCH), heard.next());
  }

  private Cib changed() throws InterruptedException {
    return assertInstanceOf(ControllerEvent.CibChanged.class, heard.next()).cib();
  }

  private static Element patched(Cib before, Cib after) {
    return Element.of("cib-patched", "digest", after.digest().toString())
        .plus(PatchCodec.write(Patchset.between(before, after)));
  }
}

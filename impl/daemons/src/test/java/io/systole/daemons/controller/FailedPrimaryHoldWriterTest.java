package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.daemons.runtime.ManualNode;
import io.systole.kernel.NodeName;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the DC proposes the constraint of a hold. */
class FailedPrimaryHoldWriterTest {
  private static final Duty HOLD = new Duty("db-clone", new NodeName("n2"), Duty.Kind.HOLD, "", "");

  private ManualNode node;
  private FailedPrimaryHoldWriter keeper;

  @BeforeEach
  void open(@TempDir Path folder) throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(1));
    CibClient client = new CibClient(node, (_, _) -> {});
    node.loop().post("open", client::open);
    node.driver().settle();
    keeper = new FailedPrimaryHoldWriter(node, client, () -> true);
  }

  @Test
  void aLastingRefusalHasOneWarningAndRareAttempts() throws Exception {
    node.played("cib").refuses("change", "no-quorum");
    assertEquals(1, proposalsAfter(cib(1, HOLD)));
    assertEquals(1, proposalsAfter(Duration.ofSeconds(29)));
    assertEquals(2, proposalsAfter(Duration.ofSeconds(2)));
    assertEquals(1, node.logged("only the status has the hold").size());
  }

  @Test
  void aChangeOfTheCibEndsTheWaitAfterARefusal() throws Exception {
    node.played("cib").refuses("change", "no-quorum");
    assertEquals(1, proposalsAfter(cib(1, HOLD)));
    node.played("cib").ignores("change");
    node.played("cib").answers("change", Element.of("changed"));
    assertEquals(2, proposalsAfter(cib(2, HOLD)));
    assertEquals(2, proposalsAfter(cib(3)));
    assertEquals(2, proposalsAfter(Duration.ofMinutes(1)));
  }

  @Test
  void aProposalWithoutAnAnswerIsRepeatedAfterASecond() throws Exception {
    assertEquals(1, proposalsAfter(cib(1, HOLD)));
    assertEquals(1, proposalsAfter(cib(2, HOLD)));
    assertEquals(2, proposalsAfter(Duration.ofMillis(1500)));
  }

  private int proposalsAfter(Cib cib) {
    node.loop().post("change", () -> keeper.cibChanged(cib));
    return proposalsAfter(Duration.ZERO);
  }

  private int proposalsAfter(Duration time) {
    node.driver().settle();
    node.driver().pass(time);
    return node.played("cib").asked("change");
  }

  private static Cib cib(int updates, Duty... duties) throws Exception {
    Element root =
        Xml.parse(
            """
            <cib epoch='1' admin_epoch='0'><configuration><crm_config/><nodes/><resources>
            <clone id='db-clone'><primitive id='db' class='ocf' provider='p' type='T'/></clone>
            </resources><constraints/></configuration></cib>\
            """);
    return Cib.of(
        root.with("num_updates", Integer.toString(updates))
            .plus(DutySection.with(Element.of("status"), List.of(duties))));
  }
}

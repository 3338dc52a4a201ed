package io.systole.tools.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.DaemonStatus.AlertResult;
import io.systole.admin.status.FailingFencing;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusReportTextTest {

  private static final PrintStream NOWHERE = new PrintStream(PrintStream.nullOutputStream());

  private static String text(StatusReport report) {
    return String.join(
        "\n",
        StatusReportText.lines(report, new Terminal(NOWHERE, NOWHERE, false), ZoneOffset.UTC));
  }

  @Test
  void restrictionsFollowTheResources() throws Exception {
    String text =
        text(
            StatusReport.of(
                Xml.parse(Files.readString(Path.of("src/test/resources/golden/restricted.xml")))));
    assertEquals(
        """
        Fail counts
          web                     2 of 3 on n1, last on 2026-01-01 at 00:00:00

        Bans by hand
          web                     not on n2; undo with: systole resource clear web

        Tickets
          site                    revoked

        Pending revert
          The cluster undoes the applied change on 2026-01-01 at 00:01:00, unless these run then: web\
        """,
        text.substring(text.indexOf("Fail counts")));
  }

  @Test
  void theDaemonsOfAStartingClusterAddTheirSections() throws Exception {
    StatusReport empty =
        StatusReport.of(
            Xml.parse("<cib validate-with='pacemaker-4.0'><configuration/><status/></cib>"));
    Element alert = Element.of("alert-result", "alert", "log", "finished", "1767225600");
    DaemonStatus daemons =
        new DaemonStatus(
            ImmutableList.of(new FailingFencing("n2", 2, "no route")),
            ImmutableList.of(),
            ImmutableList.of(),
            ImmutableList.of(
                AlertResult.of(alert.with("recipient", "/f").with("status", "ok")),
                AlertResult.of(alert.with("status", "failed").with("reason", "no mail"))),
            ImmutableList.of(),
            ImmutableList.of(),
            Optional.empty());
    assertEquals(
        """
        no node has joined yet; a cluster that starts needs some seconds

        Nodes

        Resources
          none configured

        Needs attention
          ! Fencing of n2 has failed 2 times
              Cause: no route
              Now: the cluster tries again at growing intervals
              Repair its device. Or switch n2 off, then run: systole fence-confirm n2

        Last alerts of this node
          log                     ok to /f on 2026-01-01 at 00:00:00
          log                     failed on 2026-01-01 at 00:00:00: no mail\
        """,
        text(empty.with(daemons)));
  }
}

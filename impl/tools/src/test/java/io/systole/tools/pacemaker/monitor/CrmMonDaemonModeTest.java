package io.systole.tools.pacemaker.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.command.Context;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class CrmMonDaemonModeTest {
  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theAgentRunsForNewResultsOnly(@TempDir Path folder) throws Exception {
    Path pipe = folder.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    Path agent =
        Files.writeString(
            folder.resolve("agent"),
            "#!/bin/sh\necho $CRM_notify_rsc $CRM_notify_task" + " >$CRM_notify_recipient\n");
    assertTrue(agent.toFile().setExecutable(true));
    CommandLine line =
        new DefaultParser()
            .parse(
                MonitorOptions.all(),
                new String[] {"-d", "-E", agent.toString(), "-e", pipe.toString()});
    CrmMonDaemonMode daemon =
        new CrmMonDaemonMode(
            Context.of(line, Terminal.ofProcess()),
            line,
            new MonitorDisplay(
                MonitorOptions.format(line),
                MonitorOptions.request(line),
                MonitorPage.of(line),
                ""));
    Element history =
        Element.of("lrm_resource", "id", "web")
            .plus(Element.of("lrm_rsc_op", "operation", "start", "call-id", "1"));

    daemon.changed(Element.of("cib").plus(history));
    daemon.changed(
        Element.of("cib")
            .plus(history.plus(Element.of("lrm_rsc_op", "operation", "stop", "call-id", "2"))));

    assertEquals(List.of("web stop"), Files.readAllLines(pipe));
  }
}

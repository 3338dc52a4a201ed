package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalCodec;
import io.systole.node.journal.JournalEntry;
import io.systole.node.journal.JournalFiles;
import io.systole.testing.AclNode;
import io.systole.testing.WebClient;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of an agent is that of the failure beside it, without secrets, and stays text. */
class AgentOutputTest {
  private static final String PART = "/parts/output?resource=web&operation=start&node=";

  @Test
  void eachFailureGetsItsOwnOutput(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      NodeConfiguration node = NodeConfiguration.read(site.node.file());
      String self = node.node().value();
      long now = Instant.now().getEpochSecond();
      Files.writeString(
          Files.createDirectories(node.state().resolve(JournalFiles.FOLDER)).resolve("test.v1"),
          failure(self, now - 60, "the earlier one")
              + failure(self, now - 30, "<b>first</b>\nlogin with " + AclNode.SECRET)
              + failure(self, now - 10, ""));
      WebClient root = site.root();

      String part = root.get(PART + self + "&time=" + (now - 31)).body();

      assertTrue(part.contains("&lt;b&gt;first&lt;/b&gt;\nlogin with (hidden)</pre>"), part);
      assertTrue(root.get(PART + self + "&time=" + (now - 10)).body().contains("printed no error"));
      assertTrue(root.get(PART + self + "&time=" + now).body().contains("No journal has"));
      assertTrue(root.get(PART + self + "&time=x").body().contains("no number of seconds"));
      assertTrue(
          site.alice().get(PART + self + "&time=" + (now - 31)).body().contains("may not see"));
      String list = root.get("/incidents").body();
      assertTrue(list.contains("The records begin"), list);
      String incident =
          root.get(list.replaceFirst("(?s).*?href=\"(/incidents\\?id=[^&]*).*", "$1")).body();
      assertTrue(
          incident.contains("Output of the agents") && !incident.contains(AclNode.SECRET),
          incident);
    }
  }

  private static String failure(String node, long seconds, String output) {
    ClusterEvent event =
        new ClusterEvent.OperationEnded(
            "web",
            "web",
            node,
            "start",
            0,
            new ClusterEvent.Result(true, 1, 0, 5, "", output),
            ImmutableList.of(new ClusterEvent.Interruption("web", "web", false)),
            ClusterEvent.Call.UNKNOWN);
    Instant time = Instant.ofEpochSecond(seconds);
    return time.toEpochMilli()
        + " "
        + Xml.write(
            JournalCodec.write(new JournalEntry("e" + seconds, time, node, "controller", event)))
        + "\n";
  }
}

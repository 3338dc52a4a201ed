package io.systole.admin.metrics;

import com.google.common.base.Ascii;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of votes and network links, parsed from the output of Corosync's commands. */
final class CorosyncMetrics {
  /** Exit codes are ignored, as the commands fail when quorum or a network link is lost. */
  static final String SCRIPT = "corosync-quorumtool -p || true; corosync-cfgtool -s || true";

  private static final String PREFIX = "ha_cluster_corosync_";
  private static final Pattern VOTES =
      Pattern.compile("(?m)^(Expected votes|Highest expected|Total votes|Quorum): +(\\d+)");
  private static final Pattern MEMBER =
      Pattern.compile("(?m)^ +(\\d+) +(\\d+) +\\S+ +(\\S+)( \\(local\\))?$");
  private static final Pattern LINK =
      Pattern.compile("(?s)LINK ID (\\d+).*?addr\\s*= (\\S+)(.*?)(?=LINK ID|\\z)");
  private static final Pattern RING = Pattern.compile("Node ID: +(\\d+)\\s+Ring ID: +(\\S+)");

  private CorosyncMetrics() {}

  /**
   * Writes the metrics from the output of {@link #SCRIPT}. Returns false if Corosync has not
   * answered.
   */
  static boolean write(String output, SampleCollector out) {
    Matcher ring = RING.matcher(output);
    if (!ring.find()) {
      return false;
    }
    VOTES
        .matcher(output)
        .results()
        .forEach(line ->
            out.add(
                PREFIX + "quorum_votes",
                Double.parseDouble(line.group(2)),
                "type",
                Ascii.toLowerCase(line.group(1)).replace(' ', '_')));
    MEMBER
        .matcher(output)
        .results()
        .forEach(line ->
            out.add(
                PREFIX + "member_votes",
                Double.parseDouble(line.group(2)),
                "node_id",
                line.group(1),
                "node",
                line.group(3),
                "local",
                Boolean.toString(line.group(4) != null)));
    int errors = 0;
    for (Matcher link = LINK.matcher(output); link.find(); ) {
      boolean healthy =
          !link.group(3).contains("disconnected") && !link.group(3).contains("FAULTY");
      errors += healthy ? 0 : 1;
      out.flag(
          PREFIX + "rings",
          healthy,
          "ring_id",
          ring.group(2),
          "node_id",
          ring.group(1),
          "number",
          link.group(1),
          "address",
          link.group(2));
    }
    out.add(PREFIX + "ring_errors", errors);
    return true;
  }
}

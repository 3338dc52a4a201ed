package io.systole.admin.failover;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.shell.ScriptRunner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The vote counts of the running Corosync: present, needed for quorum, and expected. */
public record CorosyncVotes(int present, int quorum, int expected) {

  public static CorosyncVotes of(ScriptRunner machine) throws AdminException {
    // Without quorum, the command exits with a nonzero status.
    String text = machine.must("corosync-quorumtool -s 2>&1 || true");
    return new CorosyncVotes(
        number(text, "Total votes"), number(text, "Quorum"), number(text, "Expected votes"));
  }

  private static int number(String text, String label) throws AdminException {
    Matcher matcher = Pattern.compile("(?m)^" + label + ": +(\\d{1,9})").matcher(text);
    if (!matcher.find()) {
      throw new AdminException(
          Kind.UNAVAILABLE,
          "corosync-quorumtool reports no votes: " + text.strip(),
          "Start the cluster on this node: systole cluster start");
    }
    return Integer.parseInt(matcher.group(1));
  }
}

package io.systole.admin.timeline;

import com.google.common.base.Ascii;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts a recorded step into words. Journals and kept plans of 0.2.0 and older store it in the form
 * of a transition summary, such as {@code Recover db:0 ( Promoted node1 )}.
 */
public final class StepTexts {

  private static final String ROLE = "(?:(Promoted|Unpromoted|Started|Stopped|Unknown) )?";

  /** The groups are: verb, resource, old role and node, new role and node, kept role, rest. */
  private static final Pattern STEP =
      Pattern.compile(
          "(\\S+) (\\S+) \\( "
              + ROLE
              + "(?:(\\S+) )?(?:-> "
              + ROLE
              + "(\\S+) )?"
              + ROLE
              + "\\)(.*)",
          Pattern.DOTALL);

  /** Matches the ":0" of a clone instance. It is removed, as it may change in the next plan. */
  private static final Pattern NUMBER = Pattern.compile("(?<=[\\w.-]):\\d+(?=[ ,;']|$)");

  private StepTexts() {}

  /** Puts a step into plain words, such as {@code Move db from n1 to n2}. */
  public static String plain(String step) {
    Matcher parts = STEP.matcher(step);
    return NUMBER.matcher(parts.matches() ? words(parts) : step).replaceAll("");
  }

  private static String words(Matcher parts) {
    String verb = parts.group(1);
    String from = parts.group(4);
    String to = parts.group(6);
    String place =
        from != null && to != null
            ? "from " + from + " to " + to
            : "on " + (to == null ? from : to);
    String role = parts.group(3) == null ? parts.group(7) : parts.group(3);
    String next = parts.group(5);
    boolean obvious = verb.equals("Promote") || verb.equals("Demote");
    String roles =
        role == null || obvious
            ? ""
            : Ascii.toLowerCase(" (" + role + (next == null ? "" : ", then " + next) + ")");
    return verb + " " + parts.group(2) + " " + place + roles + parts.group(8);
  }
}

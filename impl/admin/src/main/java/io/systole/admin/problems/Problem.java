package io.systole.admin.problems;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.failover.Estimate;
import io.systole.kernel.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One thing that needs attention.
 *
 * @param subject the name of a service, device or node; empty for the cluster
 * @param summary a sentence without its full stop
 * @param since empty if the beginning is unknown
 * @param runbook the value of the service's meta-attribute {@code runbook}
 */
public record Problem(
    Kind kind,
    Severity severity,
    String subject,
    String summary,
    Optional<Since> since,
    Optional<String> cause,
    Response response,
    Optional<String> runbook) {

  /** The severities, the most urgent first. */
  public enum Severity {
    /** A service is down or in danger. */
    CRITICAL,
    WARNING,
    /** An administrator has caused the condition on purpose. */
    NOTICE
  }

  /** Problems of one severity are listed in this sequence, so causes precede their effects. */
  public enum Kind {
    TOO_MANY,
    NO_QUORUM,
    FENCING_FAILS,
    UNCLEAN,
    DOWN,
    NO_FENCE_DEVICE,
    /** The configuration accepts no changes, or some changes were set aside. */
    CHANGES,
    SICK,
    UNHEALTHY,
    OFFLINE,
    STANDBY,
    DEVICE_TEST,
    WATCHDOG,
    NO_ANSWER,
    NO_TICKET,
    DEGRADED,
    FAILURE,
    HELD_PRIMARY,
    TOLERATED,
    NO_FAILOVER,
    MAINTENANCE,
    UNMANAGED,
    PAUSED,
    LEAVING,
    ON_TRIAL;

    /** The kind in words, such as "no quorum". */
    public String word() {
      return Ascii.toLowerCase(name()).replace('_', ' ');
    }
  }

  /** The beginning of a problem, and the seconds since then, which are never negative. */
  public record Since(Instant time, long elapsedSeconds) {
    static Since of(Instant time, long nowEpochSeconds) {
      return new Since(time, Math.max(0, nowEpochSeconds - time.getEpochSecond()));
    }
  }

  /**
   * Describes how a problem gets solved. Advice is given only if the cluster needs help.
   *
   * @param reaction the cluster's current work on the problem
   * @param left the expected time until the service works
   * @param advice the administrator's manual work, to be done before any commands in {@code
   *     remedies}
   */
  public record Response(
      Optional<String> reaction,
      Optional<Estimate> left,
      Optional<String> advice,
      ImmutableList<Remedy> remedies) {
    static final Response NONE =
        new Response(Optional.empty(), Optional.empty(), Optional.empty(), ImmutableList.of());

    static Response reacting(String reaction, Optional<Estimate> left) {
      return new Response(Optional.of(reaction), left, Optional.empty(), ImmutableList.of());
    }

    static Response advising(String advice, List<Remedy> remedies) {
      return new Response(
          Optional.empty(),
          Optional.empty(),
          Optional.of(advice).filter(text -> !text.isEmpty()),
          ImmutableList.copyOf(remedies));
    }

    /** The lines "Now: ...", "Time left: ..." and the advice, each only if it is known. */
    public List<String> lines() {
      return Stream.of(
              reaction.map("Now: "::concat), left.map(time -> "Time left: " + time.text()), toDo())
          .flatMap(Optional::stream)
          .map(PlainText::line)
          .toList();
    }

    private Optional<String> toDo() {
      if (remedies.isEmpty()) {
        return advice;
      }
      return Optional.of(
          advice.map(text -> text + ", then run: ").orElse("Run: ")
              + String.join("; ", remedies.stream().map(Remedy::command).toList()));
    }
  }

  /**
   * A command that helps.
   *
   * @param action the command's name in the console and the API, such as {@code cleanup}
   * @param subject the command's resource or node; empty for the cluster
   */
  public record Remedy(String action, String subject, String command) {}

  static Problem of(Kind kind, Severity severity, String subject, String summary) {
    return new Problem(
        kind,
        severity,
        subject,
        summary,
        Optional.empty(),
        Optional.empty(),
        Response.NONE,
        Optional.empty());
  }

  /** The summary with the duration, such as "db is down for 31 s". */
  public String headline() {
    return PlainText.line(summary + duration());
  }

  /** The length of an outage, such as " for 31 s"; empty for other problems or if unknown. */
  public String duration() {
    return since
        .filter(_ -> kind == Kind.DOWN)
        .map(known -> " for " + Estimate.seconds(known.elapsedSeconds()))
        .orElse("");
  }

  /** The lines below the headline: the cause, the cluster's reaction, the time left, and advice. */
  public List<String> details() {
    return Stream.concat(
            cause.map("Cause: "::concat).map(PlainText::line).stream(), response.lines().stream())
        .toList();
  }

  Problem since(Optional<Since> known) {
    return new Problem(kind, severity, subject, summary, known, cause, response, runbook);
  }

  Problem because(Optional<String> known) {
    return new Problem(kind, severity, subject, summary, since, known, response, runbook);
  }

  Problem with(Response other) {
    return new Problem(kind, severity, subject, summary, since, cause, other, runbook);
  }

  Problem withRunbook(Optional<String> known) {
    return new Problem(kind, severity, subject, summary, since, cause, response, known);
  }
}

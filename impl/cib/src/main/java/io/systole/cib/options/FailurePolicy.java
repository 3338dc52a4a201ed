package io.systole.cib.options;

import static io.systole.cib.options.OperationOption.FAIL_ESCALATION;
import static io.systole.cib.options.OperationOption.MAX_FAIL_IGNORE;
import static io.systole.cib.options.OperationOption.MAX_FAIL_RESTART;
import static io.systole.cib.options.OperationOption.ON_FAIL;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The response to the failures of one operation, by {@code max-fail-ignore}, {@code
 * max-fail-restart}, {@code fail-escalation} and {@code on-fail} (ADR 69).
 *
 * @param operation the name of the operation, such as {@code monitor}
 * @param options the options of the operation, including the defaults
 */
public record FailurePolicy(String operation, long intervalMillis, OptionValues options) {

  /** The time between a tolerated failure and the next try. */
  public static final Duration PAUSE = Duration.ofSeconds(2);

  /** The most retries of a call. After these, a recurring monitor returns to its interval. */
  public static final int MAX_TRIES = 10;

  /** The three options that are passed in an order. */
  public static final ImmutableList<OperationOption> OPTIONS =
      ImmutableList.of(MAX_FAIL_IGNORE, MAX_FAIL_RESTART, FAIL_ESCALATION);

  /** The policy in the parameters of an order. */
  public static FailurePolicy ofOrder(
      String operation, long millis, Map<String, String> parameters) {
    Map<String, String> options = new LinkedHashMap<>();
    for (OperationOption option : OPTIONS) {
      Optional.ofNullable(parameters.get("CRM_meta_" + option.word().replace('-', '_')))
          .ifPresent(value -> options.put(option.word(), value));
    }
    return new FailurePolicy(operation, millis, OptionValues.of(options));
  }

  /**
   * Adds the defaults to the options of an operation. The operation's own {@code on-fail} takes
   * precedence over a default that would override it.
   *
   * @param defaults a function that adds the missing defaults to {@code own}
   */
  public static void addDefaults(String operation, Map<String, String> own, Runnable defaults) {
    boolean decided = !isRestart(Ascii.toLowerCase(own.getOrDefault(ON_FAIL.word(), "")));
    boolean escalates = own.containsKey(FAIL_ESCALATION.word());
    boolean restarts = own.containsKey(MAX_FAIL_RESTART.word());
    defaults.run();
    if (decided && !escalates) {
      own.remove(FAIL_ESCALATION.word());
    }
    if (decided && !restarts && Task.of(operation) == Task.MONITOR) {
      own.remove(MAX_FAIL_RESTART.word());
    }
  }

  public Task task() {
    return Task.of(operation);
  }

  /** The number of consecutive failures after which the executor just repeats the call. */
  public int tolerated() {
    if (isRecurringMonitor()) {
      return count(MAX_FAIL_IGNORE);
    }
    int wanted =
        task() == Task.MONITOR
            ? count(MAX_FAIL_IGNORE)
            : isRepeated() ? count(MAX_FAIL_RESTART) : 0;
    return Math.min(wanted, MAX_TRIES);
  }

  /** The pause before the next try, after the tolerated failure with the given number. */
  public long pauseMillis(long failure) {
    if (intervalMillis == 0) {
      return PAUSE.toMillis();
    }
    return failure > MAX_TRIES ? intervalMillis : Math.min(intervalMillis, PAUSE.toMillis());
  }

  /** The most time that tolerated failures can add, if each try takes {@code tryMillis}. */
  public long addedMillis(long tryMillis) {
    long quick = Math.min(tolerated(), MAX_TRIES);
    return tolerated() * tryMillis
        + quick * pauseMillis(1)
        + (tolerated() - quick) * intervalMillis;
  }

  /**
   * The effective {@code on-fail} for a failure in the history; empty for the default.
   *
   * @param counted the fail count of this operation on the node of the failure
   */
  public String onFail(int counted) {
    String plain = Ascii.toLowerCase(options.written(ON_FAIL).orElse(""));
    if (!isLimited()) {
      return plain;
    }
    // The history shows a failure before the fail count does, so assume at least 1.
    if (Math.max(counted, 1) <= restarts()) {
      return "";
    }
    String escalation = escalation().orElse(isRestart(plain) && !isStop() ? "ban" : plain);
    return escalation.equals("ban") ? "migrate" : escalation;
  }

  /** The number of counted monitor failures on one node that lead to a restart. */
  public int restarts() {
    return isRecurringMonitor() ? count(MAX_FAIL_RESTART) : 0;
  }

  /** Whether {@code max-fail-restart} or {@code fail-escalation} has an effect. */
  public boolean isLimited() {
    return mayEscalate()
        && (options.usable(MAX_FAIL_RESTART).isPresent() || escalation().isPresent());
  }

  /** Whether {@code max-fail-restart} and {@code fail-escalation} apply to this operation. */
  public boolean mayEscalate() {
    return isRecurringMonitor() || isRepeated();
  }

  /** The value of {@code fail-escalation}, if it is possible for this operation. */
  public Optional<String> escalation() {
    boolean promoted =
        task() == Task.PROMOTE
            || (isRecurringMonitor()
                && options.choice(OperationOption.ROLE).matches("promoted|master"));
    return Optional.of(options.choice(FAIL_ESCALATION))
        .filter(value -> !value.isEmpty() && mayEscalate())
        .filter(value -> !isStop() || value.equals("block") || value.equals("fence"))
        .filter(value -> promoted || !value.equals("demote"));
  }

  private boolean isRecurringMonitor() {
    return task() == Task.MONITOR && intervalMillis > 0;
  }

  private boolean isRepeated() {
    return intervalMillis == 0 && (task().bringsUp() || task().takesDown());
  }

  private boolean isStop() {
    return task() == Task.STOP;
  }

  private int count(OperationOption option) {
    return Math.clamp(options.number(option), 0, Score.INFINITY);
  }

  private static boolean isRestart(String onFail) {
    return onFail.isEmpty() || onFail.startsWith("restart");
  }
}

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
 * @param operation such as {@code monitor}
 * @param options those of the operation, with its defaults
 */
public record FailurePolicy(String operation, long intervalMillis, OptionValues options) {

  /** The time between a tolerated failure and the next try. */
  public static final Duration PAUSE = Duration.ofSeconds(2);

  /** The most further tries of a call. A monitor that has had them returns to its interval. */
  public static final int MAX_TRIES = 10;

  /** The three options. */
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
   * Adds the defaults to the options of an operation. Its own {@code on-fail} goes before a default
   * that would replace it.
   *
   * @param defaults adds to the map what it lacks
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

  /** How many failures in a row an executor meets by running the same call again. */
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

  /** The time from the end of the tolerated failure with this number to the next try. */
  public long pauseMillis(long failure) {
    if (intervalMillis == 0) {
      return PAUSE.toMillis();
    }
    return failure > MAX_TRIES ? intervalMillis : Math.min(intervalMillis, PAUSE.toMillis());
  }

  /** The longest time that the tolerated failures add, if each try takes this long. */
  public long addedMillis(long tryMillis) {
    long quick = Math.min(tolerated(), MAX_TRIES);
    return tolerated() * tryMillis
        + quick * pauseMillis(1)
        + (tolerated() - quick) * intervalMillis;
  }

  /**
   * The value of {@code on-fail} that holds for a failure in the history; empty for the default.
   *
   * @param counted the fail count of this operation on that node
   */
  public String onFail(int counted) {
    String plain = Ascii.toLowerCase(options.written(ON_FAIL).orElse(""));
    if (!isLimited()) {
      return plain;
    }
    // A failure is on record before it is counted.
    if (Math.max(counted, 1) <= restarts()) {
      return "";
    }
    String escalation = escalation().orElse(isRestart(plain) && !isStop() ? "ban" : plain);
    return escalation.equals("ban") ? "migrate" : escalation;
  }

  /** How many counted failures of a monitor on one node are met by a restart. */
  public int restarts() {
    return isRecurringMonitor() ? count(MAX_FAIL_RESTART) : 0;
  }

  /** Whether {@code max-fail-restart} or {@code fail-escalation} has an effect. */
  public boolean isLimited() {
    return mayEscalate()
        && (options.usable(MAX_FAIL_RESTART).isPresent() || escalation().isPresent());
  }

  /** Whether it is an operation to which those two options apply. */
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

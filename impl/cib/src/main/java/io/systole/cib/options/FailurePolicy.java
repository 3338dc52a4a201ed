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

  /** How long the executor waits before it retries a failed operation. */
  public static final Duration PAUSE = Duration.ofSeconds(2);

  /** The limit on quick retries. After these, a recurring monitor waits its full interval. */
  public static final int MAX_TRIES = 10;

  /** The options of this policy that an order passes to the executor. */
  public static final ImmutableList<OperationOption> OPTIONS =
      ImmutableList.of(MAX_FAIL_IGNORE, MAX_FAIL_RESTART, FAIL_ESCALATION);

  /** Reads the policy from the {@code CRM_meta_} parameters of an order to the executor. */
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
   * Adds the defaults to an operation's options. If the operation sets {@code on-fail} to something
   * other than a restart, that choice must stay in effect. So the operation then inherits no {@code
   * fail-escalation}, and a monitor inherits no {@code max-fail-restart} either.
   *
   * @param own the operation's options, which this method changes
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

  /** How many times in a row the executor just retries the operation after a failure. */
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

  /** The pause before the next retry, given the number of failures in a row so far. */
  public long pauseMillis(long failure) {
    if (intervalMillis == 0) {
      return PAUSE.toMillis();
    }
    return failure > MAX_TRIES ? intervalMillis : Math.min(intervalMillis, PAUSE.toMillis());
  }

  /** The most time that retries and their pauses can add. Each retry takes {@code tryMillis}. */
  public long addedMillis(long tryMillis) {
    long quick = Math.min(tolerated(), MAX_TRIES);
    return tolerated() * tryMillis
        + quick * pauseMillis(1)
        + (tolerated() - quick) * intervalMillis;
  }

  /**
   * The reaction to a recorded failure, as a value of {@code on-fail}; empty for the default.
   *
   * @param counted how often this operation has failed on the node, according to the fail count
   */
  public String onFail(int counted) {
    String plain = Ascii.toLowerCase(options.written(ON_FAIL).orElse(""));
    if (!isLimited()) {
      return plain;
    }
    // The fail count may lag behind the failure in the history, so assume at least 1.
    if (Math.max(counted, 1) <= restarts()) {
      return "";
    }
    String escalation = escalation().orElse(isRestart(plain) && !isStop() ? "ban" : plain);
    return escalation.equals("ban") ? "migrate" : escalation;
  }

  /** How many monitor failures on a node get a plain restart. Further failures escalate. */
  public int restarts() {
    return isRecurringMonitor() ? count(MAX_FAIL_RESTART) : 0;
  }

  /** Whether a valid {@code max-fail-restart} or {@code fail-escalation} applies here. */
  public boolean isLimited() {
    return mayEscalate()
        && (options.usable(MAX_FAIL_RESTART).isPresent() || escalation().isPresent());
  }

  /** Whether this task supports {@code max-fail-restart} and {@code fail-escalation}. */
  public boolean mayEscalate() {
    return isRecurringMonitor() || isRepeated();
  }

  /** The value of {@code fail-escalation}; empty if unset or not allowed for this operation. */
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

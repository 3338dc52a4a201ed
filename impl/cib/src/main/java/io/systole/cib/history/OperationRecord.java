package io.systole.cib.history;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.values.Values;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * An entry of a resource's history on a node (Pacemaker Explained, "Status").
 *
 * @param element the {@code <lrm_rsc_op>}
 */
public record OperationRecord(Element element) {
  public static final String TAG = "lrm_rsc_op";

  /** The {@link #status} of an operation that has not ended. */
  public static final int PENDING = -1;

  /** The {@link #status} of an operation whose agent has ended by itself. */
  public static final int DONE = 0;

  /** The {@link #status} of an operation that was withdrawn before it ran. */
  public static final int CANCELLED = 1;

  /** The {@link #status} of an operation that has exceeded its timeout. */
  public static final int TIMEOUT = 2;

  /** The {@link #status} of an operation that the agent does not have. */
  public static final int NOT_SUPPORTED = 3;

  /** The {@link #status} of an operation that could not be carried out. */
  public static final int ERROR = 4;

  /** The {@link #status} of an operation that cannot work on this node. */
  public static final int ERROR_HARD = 5;

  /** The {@link #status} of an operation that cannot work on any node. */
  public static final int ERROR_FATAL = 6;

  /** The {@link #status} of an operation whose agent is missing. */
  public static final int NOT_INSTALLED = 7;

  /** The {@link #status} of an operation whose executor was not reached. */
  public static final int NOT_CONNECTED = 8;

  /** The {@link #status} that Pacemaker calls "invalid", and displays as "Cannot execute now". */
  public static final int INVALID = 9;

  /** The {@link #status} of an operation whose fence device is missing. */
  public static final int NO_FENCE_DEVICE = 10;

  /** The {@link #status} of an operation whose secrets cannot be read. */
  public static final int NO_SECRETS = 11;

  /** The {@link #status} of an entry without a valid {@code op-status}. */
  public static final int NO_STATUS = -2;

  /**
   * An XML attribute of {@code <lrm_resource>} with the call id of a failed monitor that was later
   * cancelled. The failure stays in the history, so without this mark the monitor would look
   * active.
   */
  public static final String CANCELLED_CALL = "cancelled-call";

  /**
   * The attribute with the number of failures that a recurring operation tolerates. Executors that
   * do not support tolerating failures do not write this attribute.
   */
  public static final String TOLERATED = "max-fail-ignore";

  private static final String STATUS = "op-status";
  private static final String RC = "rc-code";
  private static final String KEY = "transition-key";

  /** The entries of an {@code <lrm_resource>}. */
  public static ImmutableList<OperationRecord> in(Element history) {
    return history.children(TAG).stream().map(OperationRecord::new).collect(toImmutableList());
  }

  /** The attributes that state how an operation has ended. */
  public static ImmutableMap<String, String> result(int rc, int status) {
    return ImmutableMap.of(RC, Integer.toString(rc), STATUS, Integer.toString(status));
  }

  /** A pattern for a CIB edit. It matches the order's history entry while that is pending. */
  public static Element pendingOf(TransitionKey key) {
    return Element.of(TAG, KEY, key.toString(), STATUS, Integer.toString(PENDING));
  }

  public String operation() {
    return element.attribute("operation", "");
  }

  public Task task() {
    return Task.of(operation());
  }

  public int intervalMillis() {
    return Values.integer(element.attribute("interval", ""), 0);
  }

  /** The call id. A later call on the same node has a greater id. */
  public int callId() {
    return Values.integer(element.attribute("call-id", ""), 0);
  }

  /** The execution status, in Pacemaker's numbers. */
  public int status() {
    return Values.integer(element.attribute(STATUS, ""), NO_STATUS);
  }

  /** The agent's exit code. Without a recorded code: 0 if the operation is done, otherwise -1. */
  public int rc() {
    int rc = Values.integer(element.attribute(RC, ""), Integer.MIN_VALUE);
    if (rc != Integer.MIN_VALUE) {
      return rc;
    }
    return isDone() ? 0 : -1;
  }

  public Optional<TransitionKey> key() {
    return element.attribute(KEY).flatMap(TransitionKey::parse);
  }

  public boolean isOf(TransitionKey order) {
    return key().filter(order::equals).isPresent();
  }

  public boolean isPending() {
    return status() == PENDING;
  }

  public boolean isDone() {
    return status() == DONE;
  }

  /**
   * Whether this is a probe that found the resource not running. Most entries are such probes, so
   * the attributes are compared as text, which saves parsing them.
   */
  public boolean isAbsence() {
    return element.attribute(RC, "").equals("7")
        && element.attribute(STATUS, "").equals("0")
        && task() == Task.MONITOR
        && element.attribute("interval", "").equals("0");
  }

  /** Whether the agent has ended with the exit code that the transition key expects. */
  public boolean isAsExpected() {
    return isDone() && key().map(key -> key.expects(rc())).orElse(rc() == 0);
  }

  /**
   * The call id of the history entry that this entry has replaced, or -1. A demotion replaces the
   * entry of the promotion, and a migration replaces the entry of the start.
   */
  public int replacedCallId() {
    return Values.integer(element.attribute(replacedCallAttribute(operation()), ""), -1);
  }

  /** The XML attribute in which a history entry keeps the call id of the entry it overwrote. */
  public static String replacedCallAttribute(String operation) {
    return Task.of(operation) == Task.DEMOTE ? "promotion-call-id" : "start-call-id";
  }
}

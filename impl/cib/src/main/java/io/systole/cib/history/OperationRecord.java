package io.systole.cib.history;

import io.systole.kernel.NodeName;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.Optional;
import static com.google.common.collect.ImmutableList.toImmutableList;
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

  /** The {@link #status} of an operation that could not be carried out. */
  public static final int ERROR = 4;

  /** The {@link #status} of an entry that has none. */
  public static final int NO_STATUS = -2;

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

  /** The pattern that matches the pending entry of an order, and not its result. */
  public static Element pendingOf(TransitionKey key) {
    return Element.of(TAG, KEY, key.toString(), STATUS, Integer.toString(PENDING));
  }


  public String operation() {
    return element.attribute("operation", "");
  }

  public int intervalMillis() {
    return Values.integer(element.attribute("interval", ""), 0);
  }

  /** A later call on the same node has a greater id. */
  public int callId() {
    return Values.integer(element.attribute("call-id", ""), 0);
  }

  /** The execution status, in Pacemaker's numbers. */
  public int status() {
    return Values.integer(element.attribute(STATUS, ""), NO_STATUS);
  }

  /** The agent's exit code. An operation that is done and has none has succeeded. */
  public int rc() {
    return Values.integer(element.attribute(RC, ""), isDone() ? 0 : -1);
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

  /** Whether it has ended as the plan that ordered it had expected. */
  public boolean isAsExpected() {
    return isDone() && key().map(key -> key.expects(rc())).orElse(rc() == 0);
  }

  /** Of a demotion or migration: the call id of the promotion or start whose entry it replaced. */
  public int replacedCallId() {
    return Values.integer(element.attribute(replacedCallAttribute(operation()), ""), -1);
  }

  /** The name under which an entry of this operation has its {@link #replacedCallId}. */
  public static String replacedCallAttribute(String operation) {
    return operation.equals("demote") ? "promotion-call-id" : "start-call-id";
  }
}

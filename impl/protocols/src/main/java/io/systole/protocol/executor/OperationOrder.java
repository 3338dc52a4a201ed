package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Longs;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.options.FailurePolicy;
import io.systole.kernel.AgentName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.TreeMap;

/**
 * A DC's order to run an operation on a resource, once or repeatedly.
 *
 * @param key identifies the order, however often the order is delivered
 * @param resource the id under which the resource is known on this node
 * @param parameters the resource's parameters, and the operation's {@code CRM_meta_*}
 */
public record OperationOrder(
    TransitionKey key,
    String resource,
    AgentName agent,
    OperationKey operation,
    ImmutableSortedMap<String, String> parameters) {

  /** An agent's timeout if the order has none. Source: docs/reference/options.md. */
  public static final long DEFAULT_TIMEOUT_MILLIS = 20_000;

  /** The parameter that holds the greatest call id in a remote node's history in the CIB. */
  public static final String LAST_REMOTE_CALL = "CRM_meta_last_remote_call";

  /**
   * Holds the call id of the promotion before a demotion, or of the start before a migration. The
   * history keeps only the latest result. By comparing call ids, the scheduler sees that the
   * promotion or start came after a failure. Do not rename: stored journals contain the name.
   */
  static final String REPLACED_CALL = "CRM_meta_promotion_call";

  /**
   * The name of a parameter that is {@code true} if the DC has already counted the order against
   * the node's limit of concurrent operations. Only a DC with a ledger adds it. Agents do not
   * receive it.
   */
  public static final String ADMITTED = "CRM_meta_admitted";

  /**
   * The value of {@link #ADMITTED} in an order that a remote node creates for itself. This happens
   * when the host runs an older release, which sends requests to run an agent instead of orders.
   */
  public static final String BY_HOST = "host";

  private static final String AS_STARTED = "CRM_meta_" + LedgerXmlNames.AS_STARTED;

  /** The parameters that identify an instance of a unique clone to its agent. */
  private static final ImmutableSet<String> OF_INSTANCE =
      ImmutableSet.of("CRM_meta_clone", "CRM_meta_clone_max", "CRM_meta_globally_unique");

  /** Longer resource ids are refused: no file system could store them. */
  public static final int MAX_ID_LENGTH = 255;

  /**
   * Reads an {@code <rsc_op>} of a transition graph with its {@code transition-key}.
   *
   * @throws XmlException if something is missing or not understood
   */
  public static OperationOrder parse(Element operation) throws XmlException {
    Element primitive =
        operation.child("primitive").orElseThrow(() -> wrong(operation, "has no <primitive>"));
    ImmutableSortedMap<String, String> parameters =
        operation.child("attributes").map(AgentParameters::read).orElse(ImmutableSortedMap.of());
    String resource = required(primitive, "id");
    if (resource.length() > MAX_ID_LENGTH) {
      throw wrong(primitive, "has an id of more than " + MAX_ID_LENGTH + " characters");
    }
    String keyText = required(operation, "transition-key");
    TransitionKey key =
        TransitionKey.parse(keyText)
            .orElseThrow(() -> wrong(operation, "has the transition-key '" + keyText + "'"));
    long interval = millis(operation, parameters, "CRM_meta_interval", 0);
    millis(operation, parameters, "CRM_meta_timeout", DEFAULT_TIMEOUT_MILLIS);
    millis(operation, parameters, "CRM_meta_start_delay", 0);
    return new OperationOrder(
        key,
        resource,
        new AgentName(
            required(primitive, "class"),
            primitive.attribute("provider", ""),
            required(primitive, "type")),
        new OperationKey(required(operation, "operation"), interval),
        parameters);
  }

  public static Element withParameter(Element operation, String name, String value) {
    Element attributes = operation.child("attributes").orElse(Element.of("attributes"));
    return operation
        .withoutChildren(child -> child.is("attributes"))
        .plus(attributes.with(name, value));
  }

  /** Returns this order with the agent and the resource parameters of {@code start}. */
  OperationOrder asStartedBy(OperationOrder start) {
    TreeMap<String, String> both = new TreeMap<>();
    boolean unique = start.parameters.getOrDefault("CRM_meta_globally_unique", "").equals("true");
    start.parameters.forEach((name, value) -> {
      if (!isOfOperation(name) || (unique && OF_INSTANCE.contains(name))) {
        both.put(name, value);
      }
    });
    parameters.forEach((name, value) -> {
      if (isOfOperation(name) && !both.containsKey(name) && !name.equals(AS_STARTED)) {
        both.put(name, value);
      }
    });
    return new OperationOrder(
        key, resource, start.agent, operation, ImmutableSortedMap.copyOf(both));
  }

  /** Whether the agent gets the parameters that the resource was started with, not new ones. */
  boolean isAboutLastStart() {
    return operation.isStop() || parameters.containsKey(AS_STARTED);
  }

  private static boolean isOfOperation(String name) {
    return name.startsWith("CRM_meta_") || name.equals("crm_feature_set");
  }

  /** Whether the operation starts or promotes a resource that is not a fence device. */
  public boolean activates() {
    return !agent.isFenceDevice() && (operation.isStart() || operation.task() == Task.PROMOTE);
  }

  /** The greatest call id in the CIB's history of the remote node that this order is for. */
  public long lastRemoteCall() {
    return known(LAST_REMOTE_CALL);
  }

  /** Whether the sender limits concurrent operations, so that the executor need not. */
  boolean isAdmitted() {
    return parameters.getOrDefault(ADMITTED, "").equals("true") || isAdmittedByHost();
  }

  /** Whether a remote node created this order for a host that runs an older release. */
  boolean isAdmittedByHost() {
    return parameters.getOrDefault(ADMITTED, "").equals(BY_HOST);
  }

  /** How long the agent may take. */
  public long timeoutMillis() {
    long asked = known("CRM_meta_timeout");
    return asked > 0 ? asked : DEFAULT_TIMEOUT_MILLIS;
  }

  /** The rules for retrying this operation. A failed connection resource is never retried. */
  public FailurePolicy policy() {
    return FailurePolicy.ofOrder(
        operation.name(),
        operation.intervalMillis(),
        agent.isConnection() ? ImmutableSortedMap.of() : parameters);
  }

  /** How long to wait before the operation runs for the first time. */
  public long startDelayMillis() {
    return known("CRM_meta_start_delay");
  }

  private long known(String name) {
    Long value = Longs.tryParse(parameters.getOrDefault(name, "0"));
    return value == null ? 0 : value;
  }

  private static long millis(
      Element operation, ImmutableSortedMap<String, String> parameters, String name, long otherwise)
      throws XmlException {
    String text = parameters.get(name);
    if (text == null) {
      return otherwise;
    }
    Long value = Longs.tryParse(text);
    if (value == null || value < 0) {
      throw wrong(operation, "has " + name + "='" + text + "', which is no time in milliseconds");
    }
    return value;
  }

  private static String required(Element element, String attribute) throws XmlException {
    String value = element.attribute(attribute, "");
    if (value.isEmpty()) {
      throw wrong(element, "has no " + attribute);
    }
    return value;
  }

  private static XmlException wrong(Element element, String what) {
    return new XmlException(Math.max(1, element.line()), 1, "<" + element.name() + "> " + what);
  }
}

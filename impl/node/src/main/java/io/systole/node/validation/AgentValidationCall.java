package io.systole.node.validation;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import io.systole.protocol.executor.AgentParameters;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * One run of an agent's {@code validate-all}, which checks parameters before they enter the CIB.
 *
 * @param resource the id under which nodes know the resource
 * @param host the cluster node whose executor receives the call
 * @param remote the remote node that runs the agent; empty if {@code host} runs the agent
 * @param parameters includes {@code CRM_meta_*}; a stored secret appears as its placeholder
 */
public record AgentValidationCall(
    String resource,
    AgentName agent,
    String host,
    Optional<String> remote,
    ImmutableSortedMap<String, String> parameters) {

  public static final String ACTION = "validate-all";

  /** The XML tag of a request to an executor to run {@code validate-all} once. */
  public static final String TAG = "validate";

  /** The XML tag of a message that asks nodes to run a list of {@code validate-all} calls. */
  public static final String QUESTION = "validations";

  /** The XML tag of a client's request for validations, sent to the local controller. */
  public static final String REQUEST = "ask-agents";

  /** The maximum number of {@code validate-all} runs that one message can request. */
  public static final int MAX_CALLS = 64;

  public static AgentValidationCall read(Element call) {
    return new AgentValidationCall(
        call.attribute("rsc", ""),
        AgentName.ocf(call.attribute("provider", ""), call.attribute("type", "")),
        call.attribute("host", ""),
        call.attribute("node"),
        call.child("attributes").map(AgentParameters::read).orElse(ImmutableSortedMap.of()));
  }

  public Element toXml() {
    return Element.builder(TAG)
        .attributes("rsc", resource, "provider", agent.provider(), "type", agent.type())
        .attribute("host", host)
        .attribute("node", remote)
        .child(AgentParameters.write("attributes", parameters))
        .build();
  }

  /** The node on which the agent runs. */
  public String node() {
    return remote.orElse(host);
  }
}

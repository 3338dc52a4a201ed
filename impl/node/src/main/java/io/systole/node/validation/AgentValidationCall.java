package io.systole.node.validation;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import io.systole.protocol.executor.AgentParameters;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * One run of {@code validate-all} with values that the CIB does not have yet.
 *
 * @param resource the id under which nodes know the resource
 * @param host the cluster node whose executor receives the call
 * @param remote the remote node behind that host on which the agent runs; empty for the host itself
 * @param parameters the parameters, including {@code CRM_meta_*}; stored secrets are placeholders
 */
public record AgentValidationCall(
    String resource,
    AgentName agent,
    String host,
    Optional<String> remote,
    ImmutableSortedMap<String, String> parameters) {

  public static final String ACTION = "validate-all";

  /** The XML tag of the request that has an executor run {@code validate-all} once. */
  public static final String TAG = "validate";

  /** The XML tag of the message to all controllers that lists {@code validate-all} runs. */
  public static final String QUESTION = "validations";

  /** The XML tag of a request to the local controller to have nodes run {@code validate-all}. */
  public static final String REQUEST = "ask-agents";

  /** The most runs of {@code validate-all} that one message may request. */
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

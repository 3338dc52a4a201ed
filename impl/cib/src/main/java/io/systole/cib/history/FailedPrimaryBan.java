package io.systole.cib.history;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/**
 * The location constraint that keeps a clone away from the node on which its primary has failed
 * (ADR 70).
 *
 * @param resource the id of the clone
 */
public record FailedPrimaryBan(String id, String resource, String node) {

  /** The reason that users see when this ban keeps the clone off a node. */
  public static final String REASON = "it has failed there as a primary, and is held";

  private static final String PREFIX = "failed-primary-";
  private static final String TAG = "rsc_location";

  /** A new ban, with an id that is not yet used in the configuration. */
  public static FailedPrimaryBan of(Element configuration, String resource, String node) {
    String id = PREFIX + resource + "-on-" + node.replaceAll("[^\\w.-]", "_");
    IdReferenceResolver references = IdReferenceResolver.of(configuration);
    while (references.find(id) != null) {
      id += "_";
    }
    return new FailedPrimaryBan(id, resource, node);
  }

  public static ImmutableList<FailedPrimaryBan> all(Element configuration) {
    return configuration.child("constraints").stream()
        .flatMap(all -> all.children(TAG).stream())
        .filter(one -> isId(one.id()) && one.has("rsc") && one.has("node"))
        .map(one ->
            new FailedPrimaryBan(one.id(), one.attribute("rsc", ""), one.attribute("node", "")))
        .collect(toImmutableList());
  }

  /** The bans that the ledger lists as duties, but that are not yet in the configuration. */
  public static ImmutableList<FailedPrimaryBan> owed(Cib cib) {
    Element configuration = cib.configuration();
    return DutySection.read(cib.status()).stream()
        .filter(duty -> duty.task() == Duty.Kind.HOLD)
        .filter(duty -> IdReferenceResolver.of(configuration).find(duty.resource()) != null)
        .filter(duty -> !exists(configuration, duty.resource(), duty.node().value()))
        .map(duty -> of(configuration, duty.resource(), spelling(cib, duty.node())))
        .collect(toImmutableList());
  }

  /** Whether a constraint with this id is the ban of a failed primary. */
  public static boolean isId(String id) {
    return id.startsWith(PREFIX);
  }

  /** Whether a {@code <configuration>} bans this clone from this node as a failed primary. */
  public static boolean exists(Element configuration, String resource, String node) {
    return all(configuration).stream()
        .anyMatch(one -> one.resource.equals(resource) && NodeName.same(one.node, node));
  }

  public Element constraint() {
    return Element.of(TAG, "id", id, "rsc", resource, "node", node, "score", "-INFINITY");
  }

  /** Restores the letter case of a node's name, because duties store names in lower case. */
  private static String spelling(Cib cib, NodeName node) {
    return NodeState.of(cib.root(), node.value()).map(NodeState::uname).orElse(node.value());
  }
}

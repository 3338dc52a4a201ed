package io.systole.setup.report;

import io.systole.cib.NodeState;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ParameterDigest;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.kernel.NodeName;
import io.systole.node.journal.ClusterEvent;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Replaces the digests of parameters in a CIB whose secrets were masked. With the old digests, a
 * reader could guess passwords. Without any digests, the scheduler would restart each resource.
 *
 * <p>A digest that matched the real parameters becomes the digest of the masked parameters. Any
 * other digest becomes a value that matches nothing.
 */
final class ParameterDigestReplacer {

  private static final String UNFENCING = "stonith-on";
  private static final String STALE = "0".repeat(32);
  private static final Pattern DEVICE_DIGEST = Pattern.compile("([^,:]*)(:[^,]*:)([0-9a-f]{32})");
  private static final List<String> ATTRIBUTES =
      List.of("op-digest", "op-restart-digest", "digest");

  private final Plan real;
  private final Plan masked;
  private final ParameterChangeCheck realDigests;
  private final ParameterChangeCheck maskedDigests;
  private final Map<Place, Map<String, String>> renewed = new HashMap<>();

  /** Identifies an operation. Old digests are mapped to new ones separately for each operation. */
  private record Place(String node, String resource, String task, long intervalMillis) {
    Place {
      node = NodeName.key(node);
      resource = ClusterEvent.primitive(resource);
    }
  }

  private record Call(Resource resource, Node node, String task, long intervalMillis) {}

  private ParameterDigestReplacer(Plan real, Plan masked) {
    this.real = real;
    this.masked = masked;
    this.realDigests = new ParameterChangeCheck(real.cluster(), real.assignment()::node);
    // The address of a bundle's connection depends on where its container is placed. Use the real
    // plan's placement for the masked CIB too, since masking could change the plan.
    this.maskedDigests =
        new ParameterChangeCheck(
            masked.cluster(),
            container -> {
              Resource same = real.cluster().resource(container.id());
              Node place = same == null ? null : real.assignment().node(same);
              return place == null ? null : masked.cluster().node(place.name());
            });
  }

  /** Returns the {@code masked} copy of the CIB {@code real}, with its digests recomputed. */
  static Element of(Element real, Element masked, long nowSeconds) {
    ParameterDigestReplacer renewal =
        new ParameterDigestReplacer(
            Plan.of(InMemoryCibUpgrade.of(real), nowSeconds, Origin.LIVE),
            Plan.of(InMemoryCibUpgrade.of(masked), nowSeconds, Origin.LIVE));
    List<LedgerEntry> running = RunningOperations.in(real);
    for (Resource resource : renewal.real.cluster().resources()) {
      renewal.histories(resource);
      renewal.unfencings(resource);
      running.forEach(intent -> renewal.operation(resource, intent.call()));
    }
    return masked.withChildren(
        masked.children().stream()
            .map(part -> part.is("status") ? renewal.rewritten(part, "", "") : part)
            .toList());
  }

  private void histories(Resource resource) {
    resource
        .status()
        .histories()
        .forEach((node, history) -> history.entries().forEach(one -> entry(resource, node, one)));
  }

  private void entry(Resource resource, Node node, HistoryEntry entry) {
    Call call = new Call(resource, node, entry.operation(), entry.intervalMillis());
    renew(call, UnaryOperator.identity());
    renew(call, all -> ParameterChangeCheck.strict(all, entry));
  }

  private void unfencings(Resource resource) {
    if (real.cluster().unfencingDevices().contains(resource.id())) {
      for (Node node : real.cluster().nodes()) {
        Call call = new Call(resource, node, UNFENCING, 0);
        renew(call, UnaryOperator.identity());
        renew(
            call,
            all -> ParameterChangeCheck.withoutSecrets(all, SecretNames.NOT_IN_DIGESTS, resource));
      }
    }
  }

  private void operation(Resource resource, LedgerEntry.Call call) {
    String id = ClusterEvent.primitive(call.resource());
    Node node = resource.configId().equals(id) ? real.cluster().node(call.node().value()) : null;
    if (node != null) {
      renew(
          new Call(resource, node, call.operation(), call.intervalMillis()),
          UnaryOperator.identity());
    }
  }

  private void renew(Call call, UnaryOperator<Map<String, String>> part) {
    Resource resource = masked.cluster().resource(call.resource().id());
    Node node = masked.cluster().node(call.node().name());
    if (resource != null && node != null) {
      Map<String, String> before =
          realDigests.parameters(call.resource(), call.node(), call.task(), call.intervalMillis());
      Map<String, String> after =
          maskedDigests.parameters(resource, node, call.task(), call.intervalMillis());
      renewed
          .computeIfAbsent(
              new Place(node.name(), resource.id(), call.task(), call.intervalMillis()),
              _ -> new HashMap<>())
          .put(ParameterDigest.of(part.apply(before)), ParameterDigest.of(part.apply(after)));
    }
  }

  private Element rewritten(Element element, String outerNode, String outerResource) {
    String node = element.attribute(element.is(NodeState.TAG) ? "uname" : "node", outerNode);
    String resource =
        element.attribute(element.is("lrm_resource") ? "id" : "resource", outerResource);
    Element result =
        element
            .withChildren(
                element.children().stream().map(one -> rewritten(one, node, resource)).toList())
            .without("op-secure-digest");
    for (String name : ATTRIBUTES) {
      String digest = element.attribute(name, "");
      if (!digest.isEmpty()) {
        OperationRecord call = new OperationRecord(element);
        String task = element.attribute("task", call.operation());
        result =
            result.with(
                name, fitting(new Place(node, resource, task, call.intervalMillis()), digest));
      }
    }
    if (element.attribute("name", "").matches("#digests-(all|secure)")) {
      String value =
          DEVICE_DIGEST
              .matcher(element.attribute("value", ""))
              .replaceAll(one ->
                  "$1$2" + fitting(new Place(node, one.group(1), UNFENCING, 0), one.group(3)));
      return result.with("value", value);
    }
    return result;
  }

  private String fitting(Place place, String digest) {
    return renewed.getOrDefault(place, Map.of()).getOrDefault(digest, STALE);
  }
}

package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.cib.history.ParameterDigest;
import io.systole.cib.values.Values;
import io.systole.scheduler.display.TextListWriter;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceHistoryEdits;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code crm_resource --digests}: prints the digests of a resource's parameters. A tool such as
 * {@code pcs} writes them into the history, so that a changed parameter causes no restart.
 */
final class ParameterDigests {

  private ParameterDigests() {}

  static void show(CrmResourceInvocation request) throws AdminException {
    Resource resource = request.resource();
    Node node = request.node(PacemakerOptions.needed(request.line(), "node"));
    Map<String, String> overrides = DirectAgentRun.pairs(request.line().getArgList());
    long interval = Values.integer(overrides.getOrDefault("CRM_meta_interval", "0"), 0);
    String task = interval > 0 ? "monitor" : "start";
    Map<String, String> all =
        new TreeMap<>(
            new ParameterChangeCheck(request.cluster(), _ -> null)
                .parameters(resource, node, task, interval));
    overrides.forEach((name, value) -> {
      if (!name.startsWith("CRM_meta_") || all.containsKey(name)) {
        all.put(name, value);
      }
    });
    List<Element> history =
        ResourceHistoryEdits.histories(request.cluster(), node).stream()
            .filter(
                known -> known.id().equals(resource.id()) || known.id().equals(resource.configId()))
            .flatMap(known -> known.children().stream())
            .toList();
    Map<String, Map<String, String>> kinds = new LinkedHashMap<>();
    kinds.put("all", all);
    kinds.put(
        "nonprivate",
        ParameterChangeCheck.withoutSecrets(
            all,
            names(history, "op-secure-params")
                .orElse(ImmutableList.of("passwd", "password", "user")),
            resource));
    names(history, "op-force-restart")
        .ifPresent(names -> kinds.put("nonreloadable", Maps.filterKeys(all, names::contains)));
    TextListWriter text = new TextListWriter();
    text.begin(lenientFormat("Digests for %s %s on %s", resource.id(), task, node.name()));
    Element.Builder digests =
        Element.builder("digests")
            .attributes(
                "resource",
                resource.id(),
                "node",
                node.name(),
                "task",
                task,
                "interval",
                interval + "ms");
    kinds.forEach((kind, parameters) -> {
      String hash = ParameterDigest.of(parameters);
      text.item(hash + " (" + kind + " parameters)");
      digests.child(
          Element.of("digest", "type", kind, "hash", hash)
              .plus(Element.builder("parameters").attributes(parameters).build()));
    });
    request.answer().add(text, ImmutableList.of(digests.build()));
  }

  private static Optional<List<String>> names(List<Element> history, String attribute) {
    return history.stream()
        .flatMap(entry -> entry.attribute(attribute).stream())
        .findFirst()
        .map(Splitter.on(' ').omitEmptyStrings()::splitToList);
  }
}

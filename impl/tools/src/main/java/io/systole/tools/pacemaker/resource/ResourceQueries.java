package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.cib.NodeState;
import io.systole.kernel.AgentName;
import io.systole.kernel.Task;
import io.systole.scheduler.display.ResourceListing;
import io.systole.scheduler.display.ResultDisplayTexts;
import io.systole.scheduler.display.TextListWriter;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceHistoryEdits;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queries of {@code crm_resource} about the state and configuration of resources. */
record ResourceQueries(CrmResourceInvocation request) {

  void list() {
    ResourceListing display = new ResourceListing(request.cluster());
    TextListWriter text = new TextListWriter();
    display.writeAll(text);
    request.answer().add(text, display.xmlOfAll().stream().toList());
  }

  void listIds() {
    Element.Builder all = Element.builder("resources");
    request.cluster().cib().at("configuration", "resources").stream()
        .flatMap(Element::descendants)
        .filter(element -> element.is("primitive"))
        .forEach(primitive -> {
          request.answer().note(primitive.id());
          all.child(Element.of("resource", "id", primitive.id()));
        });
    request.answer().add(all.build());
  }

  void configuration(boolean raw) throws AdminException {
    Resource resource = request.resource();
    Element written = request.element(resource);
    String xml =
        Xml.writeBare(raw ? written : request.cluster().references().withTemplate(written));
    ResourceListing display = new ResourceListing(request.cluster());
    TextListWriter text = new TextListWriter();
    display.write(resource, text);
    text.line("Resource XML:");
    text.line(xml);
    request
        .answer()
        .add(
            text,
            ImmutableList.of(
                Element.of("resource_config")
                    .withChildren(display.xml(resource).stream().toList())
                    .plus(Element.builder("xml").text(xml).build())));
  }

  void locate() throws AdminException {
    String id = PacemakerOptions.needed(request.line(), "resource");
    List<Node> places = request.places(false);
    List<Node> promoted = request.places(true);
    Element.Builder nodes = Element.builder("nodes").attribute("resource", id);
    for (Node node : places) {
      Element.Builder place = Element.builder("node").text(node.name());
      String role = promoted.contains(node) ? " Promoted" : "";
      nodes.child((role.isEmpty() ? place : place.attribute("state", "promoted")).build());
      request
          .answer()
          .note(
              request.has("quiet")
                  ? node.name()
                  : "resource " + id + " is running on: " + node.name() + role);
    }
    if (places.isEmpty() && !request.has("quiet")) {
      request.answer().note("resource " + id + " is NOT running");
    }
    request.answer().add(nodes.build());
  }

  void operations(boolean all) throws AdminException {
    Map<String, Resource> meant = new HashMap<>();
    for (Resource resource :
        request.has("resource") ? request.primitives() : request.cluster().resources()) {
      meant.put(resource.id(), resource);
      meant.putIfAbsent(resource.configId(), resource);
    }
    Optional<Node> only = request.node();
    Element.Builder list = Element.builder("operations");
    for (Element state :
        request
            .cluster()
            .cib()
            .child("status")
            .orElse(Element.of("status"))
            .children(NodeState.TAG)) {
      Node node = request.cluster().node(state.attribute("uname", ""));
      if (node == null || !only.orElse(node).equals(node)) {
        continue;
      }
      for (Element history : ResourceHistoryEdits.histories(state)) {
        Resource resource = meant.get(history.id());
        if (resource != null) {
          entries(history, all).forEach(entry -> list.child(operation(resource, node, entry)));
        }
      }
    }
    request.answer().add(list.build());
  }

  private static List<HistoryEntry> entries(Element history, boolean all) {
    List<HistoryEntry> entries =
        history.children("lrm_rsc_op").stream()
            .map(HistoryEntry::of)
            .sorted(Comparator.comparingLong(entry -> Integer.toUnsignedLong(entry.callId())))
            .toList();
    return all
        ? entries
        : entries.reversed().stream()
            .takeWhile(entry -> entry.task() != Task.STOP || entry.rc() != 0)
            .toList()
            .reversed();
  }

  private Element operation(Resource resource, Node node, HistoryEntry entry) {
    String status = ResultDisplayTexts.ofStatus(entry.status());
    String took = entry.xml().attribute("exec-time", "0");
    request
        .answer()
        .note(
            lenientFormat(
                "%s: %s (node=%s, call=%s, rc=%s, exec=%sms): %s",
                new ResourceListing(request.cluster()).withoutPlace(resource),
                entry.key(),
                node.name(),
                entry.callId(),
                entry.rc(),
                took,
                status));
    AgentName agent = DirectAgentRun.agent(resource);
    return Element.builder("operation")
        .attribute("op", entry.key())
        .attribute("node", node.name())
        .attribute("call", entry.callId())
        .attribute("rc", entry.rc())
        .attribute("status", status)
        .attribute("rsc", resource.configId())
        .attribute("agent", String.join(":", agent.standard(), agent.provider(), agent.type()))
        .attribute("exec-time", took)
        .build();
  }
}

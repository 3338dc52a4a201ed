package io.systole.daemons.remote;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.ipc.IpcException;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Pacemaker's attribute manager, for a tool on the remote node {@code node}. */
record AttributeTranslator(String node) implements Translator {
  private static final String ROLE = "attributes";

  @Override
  public void requested(TunnelSession session, TunnelMessage request, Element body)
      throws IpcException {
    String task = body.attribute("task", "");
    switch (task) {
      case "query" -> session.answer(request, query(session, body));
      case "update", "update-both", "update-delay" -> {
        for (Element one :
            body.children("op").isEmpty() ? ImmutableList.of(body) : body.children("op")) {
          update(session, one);
        }
        session.acknowledge(request);
      }
      // The DC keeps the CIB equal to the attributes at all times.
      case "refresh" -> session.acknowledge(request);
      default -> throw Translator.unsupported(task);
    }
  }

  private Element query(TunnelSession session, Element body) throws IpcException {
    List<Element> found =
        known(session, body)
            .filter(
                known -> !body.has("attr_host") || known.attribute("node", "").equals(host(body)))
            .map(known ->
                Element.of(
                    "node",
                    "attr_host",
                    known.attribute("node", ""),
                    "attr_value",
                    known.attribute("value", "")))
            .toList();
    return Element.builder("attrd-reply")
        .attribute("t", "attrd")
        .attribute("subt", "query")
        .attribute("attr_name", body.attribute("attr_name").filter(_ -> !found.isEmpty()))
        .children(found)
        .build();
  }

  private void update(TunnelSession session, Element body) throws IpcException {
    String name =
        body.attribute("attr_name")
            .orElseThrow(() -> Translator.unsupported("update by a pattern"));
    Optional<String> value =
        body.attribute("task", "").equals("update-delay")
            ? known(session, body)
                .filter(known -> known.attribute("node", "").equals(host(body)))
                .findFirst()
                .flatMap(known -> known.attribute("value"))
            : body.attribute("attr_value");
    Element.Builder update =
        Element.builder("update")
            .attribute("node", host(body))
            .attribute("name", name)
            .attribute("value", value);
    if (Values.isTrue(body.attribute("attr_is_private", ""))) {
      update.attribute("private", "true");
    }
    Values.millis(body.attribute("attr_dampening", ""))
        .ifPresent(delay -> update.attribute("delay", delay));
    Element _ = session.ask(ROLE, update.build());
  }

  private static Stream<Element> known(TunnelSession session, Element body) throws IpcException {
    return session.ask(ROLE, Element.of("attributes")).children().stream()
        .filter(known -> known.attribute("name").equals(body.attribute("attr_name")));
  }

  private String host(Element body) {
    return body.attribute("attr_host").filter(host -> !host.equals("localhost")).orElse(node);
  }
}

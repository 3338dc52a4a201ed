package io.systole.daemons.remote;

import io.systole.cib.NodeState;
import io.systole.cib.values.Values;
import io.systole.ipc.IpcException;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.stream.Stream;

/** Pacemaker's controller, as far as {@code crm_node} on the remote node {@code node} needs it. */
record ControllerTranslator(String node) implements Translator {
  @Override
  public void requested(TunnelSession session, TunnelMessage request, Element body)
      throws IpcException {
    String task = body.attribute("crm_task", "");
    Optional<Element> data =
        switch (task) {
          case "hello" -> Optional.empty();
          case "node-info" -> Optional.of(info(session.ask("cib", Element.of("query")), body));
          case "list-nodes" ->
              Optional.of(
                  Element.of("nodes")
                      .withChildren(
                          states(session.ask("cib", Element.of("query")))
                              .filter(state -> !state.isRemote())
                              .map(state -> describe(state, "in_ccm"))
                              .toList()));
          default -> throw Translator.unsupported(task);
        };
    session.acknowledge(request);
    data.ifPresent(answer ->
        session.event(
            Element.builder("crmd-reply")
                .attribute("t", "crmd")
                .attribute("subt", "response")
                .attribute("version", body.attribute("version"))
                .attribute("reference", body.attribute("reference"))
                .attribute("crm_task", task)
                .child(Element.of("crm_xml").plus(answer))
                .build()));
  }

  private Element info(Element cib, Element body) {
    String id = body.attribute("id").filter(given -> !given.equals("0")).orElse(node);
    return states(cib)
        .filter(state -> state.element().id().equals(id))
        .map(state -> describe(state, "crmd"))
        .findFirst()
        .orElse(
            id.equals(node) ? Element.of("node", "id", node, "uname", node) : Element.of("node"))
        .with("have-quorum", Boolean.toString(Values.isTrue(cib.attribute("have-quorum", ""))));
  }

  private static Stream<NodeState> states(Element cib) {
    return cib.children("status").stream()
        .flatMap(status -> status.children("node_state").stream())
        .map(NodeState::new);
  }

  private static Element describe(NodeState state, String membership) {
    return Element.builder("node")
        .attribute("id", state.element().id())
        .attribute("uname", state.element().attribute("uname"))
        .attribute(membership, state.isMember() ? "member" : "lost")
        .attribute("remote_node", Boolean.toString(state.isRemote()))
        .build();
  }
}

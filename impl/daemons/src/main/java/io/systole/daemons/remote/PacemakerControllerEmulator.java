package io.systole.daemons.remote;

import com.google.common.base.Ascii;
import io.systole.cib.NodeState;
import io.systole.cib.values.Values;
import io.systole.ipc.IpcException;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.Optional;

/** Emulates Pacemaker's controller for a tool on the remote node {@code node}. */
record PacemakerControllerEmulator(String node) implements PacemakerDaemonEmulator {
  private static final String CONTROLLER = "controller";

  @Override
  public void requested(TunnelSession session, TunnelMessage request, Element body)
      throws IpcException {
    String task = body.attribute("crm_task", "");
    Optional<Element> reply =
        switch (task) {
          case "hello" -> Optional.empty();
          case "node-info" -> Optional.of(reply(body, task, info(session, body)));
          case "list-nodes" -> Optional.of(reply(body, task, clusterNodes(session)));
          case "ping" -> Optional.of(ping(session, body));
          case "lrm_delete", "lrm_fail", "probe_again" -> Optional.of(history(session, body, task));
          default -> throw PacemakerDaemonEmulator.unsupported(task);
        };
    session.acknowledge(request);
    reply.ifPresent(session::event);
  }

  private static Element reply(Element request, String task, Element data) {
    return Element.builder("crmd-reply")
        .attribute("t", "crmd")
        .attribute("subt", "response")
        .attribute("version", request.attribute("version"))
        .attribute("reference", request.attribute("reference"))
        .attribute("crm_task", task)
        .child(Element.of("crm_xml").plus(data))
        .build();
  }

  private static Element clusterNodes(TunnelSession session) throws IpcException {
    return Element.of("nodes")
        .withChildren(
            NodeState.all(session.ask("cib", Element.of("query"))).stream()
                .filter(state -> !state.isRemote())
                .map(state -> describe(state, "in_ccm"))
                .toList());
  }

  /** Replies to a ping in place of the addressed node's controller. The default node is the DC. */
  private static Element ping(TunnelSession session, Element body) throws IpcException {
    Element controller =
        session.ask(CONTROLLER, Element.of("controller-state", "confirmed", "true"));
    String dc = controller.attribute("dc", "");
    String named = body.attribute("crm_host_to", dc);
    String asked =
        controller.children("node").stream()
            .filter(known -> Values.isTrue(known.attribute("member", "")))
            .map(known -> known.attribute("name", ""))
            .filter(name -> Ascii.equalsIgnoreCase(name, named))
            .findFirst()
            .orElseThrow(() ->
                PacemakerDaemonEmulator.refused(
                    "no controller runs on '" + named + "'", "see crm_mon"));
    String others = dc.isEmpty() ? "S_ELECTION" : "S_NOT_DC";
    Element pong =
        Element.builder("ping_response")
            .attribute("crm_subsystem", body.attribute("crm_sys_to"))
            .attribute("crmd_state", asked.equals(dc) ? stateOfDc(session, dc) : others)
            .attribute("result", "ok")
            .build();
    return reply(body, "ping", pong).with("src", asked);
  }

  private static String stateOfDc(TunnelSession session, String dc) throws IpcException {
    Element question =
        Element.of("ask-nodes").plus(Element.of("rest")).plus(Element.of("node", "name", dc));
    return session.ask(CONTROLLER, question).at("answer", "rest").isPresent()
        ? "S_IDLE"
        : "S_TRANSITION_ENGINE";
  }

  private static Element history(TunnelSession session, Element body, String task)
      throws IpcException {
    Element data =
        body.child("crm_xml")
            .flatMap(wrapper -> wrapper.children().stream().findFirst())
            .orElse(Element.of("rsc_op"));
    Optional<String> target = data.attribute("on_node");
    CrmResourceRequestHandler requests =
        new CrmResourceRequestHandler(session, ClusterSeenByRemoteNode.read(session));
    if (task.equals("probe_again")) {
      requests.erase(target, _ -> true);
      return reply(body, task, data);
    }
    Optional<String> resource = data.child("primitive").map(Element::id);
    if (target.isEmpty() || resource.isEmpty()) {
      throw PacemakerDaemonEmulator.unsupported(task + " without a node or a resource");
    }
    if (task.equals("lrm_fail")) {
      requests.fail(target.get(), resource.get());
    } else {
      requests.erase(target, resource.get()::equals);
    }
    return reply(body, "lrm_invoke", Element.of(NodeState.TAG));
  }

  /** Describes a node. Any agent may ask about its own node, so no access list applies then. */
  private Element info(TunnelSession session, Element body) throws IpcException {
    String id = body.attribute("id").filter(given -> !given.equals("0")).orElse(node);
    Element query = Element.of("query");
    Element cib = id.equals(node) ? session.askAsCluster("cib", query) : session.ask("cib", query);
    return NodeState.all(cib).stream()
        .filter(state -> state.element().id().equals(id))
        .map(state -> describe(state, "crmd"))
        .findFirst()
        .orElse(
            id.equals(node) ? Element.of("node", "id", node, "uname", node) : Element.of("node"))
        .with("have-quorum", Boolean.toString(Values.isTrue(cib.attribute("have-quorum", ""))));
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

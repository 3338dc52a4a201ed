package io.systole.daemons.executor;

import com.google.common.base.Ascii;
import io.systole.cib.resources.NodeDefinition;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * {@code PCMK_node_start_state} of a remote node (Pacemaker Explained, "Host-Local Configuration").
 * The node reports it when a connection begins, and it sets the permanent attribute {@code
 * standby}.
 */
final class RemoteStartState {

  private static final String STANDBY = "standby";
  private static final String SET = "instance_attributes";

  private RemoteStartState() {}

  static Optional<String> ofThisNode() {
    return Optional.ofNullable(System.getenv("PCMK_node_start_state"));
  }

  /** Returns when the CIB has the state, so that the node is never online without it. */
  static void record(RoleContext context, String node, String state) throws IOException {
    String word = Ascii.toLowerCase(state);
    if (!word.equals(STANDBY) && !word.equals("online")) {
      if (!word.isEmpty() && !word.equals("default")) {
        context
            .log()
            .warning(
                node
                    + " has a PCMK_node_start_state other than standby, online or default;"
                    + " it is ignored");
      }
      return;
    }
    try (IpcClient cib =
        IpcClient.connect(ClientOptions.of(context.socket("cib"), "executor", context.build()))) {
      Element configuration = cib.request(Element.of("query", "section", "configuration"));
      Element entry = entry(configuration, node, word.equals(STANDBY) ? "on" : "off");
      Element _ =
          cib.request(
              Element.of("change")
                  .plus(Element.of("modify", "section", "nodes", "create", "true").plus(entry)));
    } catch (IpcException e) {
      throw new IOException("its start state can't be written into the CIB: " + e.getMessage(), e);
    }
  }

  /** The {@code <node>} to merge. It changes the pairs that are there, or else adds one. */
  static Element entry(Element configuration, String node, String value) {
    Element listed =
        NodeDefinition.all(configuration).stream()
            .filter(known -> known.name().equals(node))
            .flatMap(known -> known.listed().stream())
            .findFirst()
            .orElse(Element.of("node", "id", node, "uname", node, "type", "remote"));
    List<Element> changed =
        listed.children(SET).stream()
            .flatMap(set ->
                set.children("nvpair").stream()
                    .filter(pair -> pair.attribute("name", "").equals(STANDBY))
                    .map(pair -> Element.of(SET, "id", set.id()).plus(pair.with("value", value))))
            .toList();
    String set = "nodes-" + listed.id();
    Element added =
        Element.of("nvpair", "id", set + "-" + STANDBY, "name", STANDBY, "value", value);
    return listed.withChildren(
        changed.isEmpty() ? List.of(Element.of(SET, "id", set).plus(added)) : changed);
  }
}

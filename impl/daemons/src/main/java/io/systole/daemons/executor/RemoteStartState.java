package io.systole.daemons.executor;

import io.systole.cib.resources.NodeDefinition;
import io.systole.daemons.runtime.NodeStartState;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.Optional;

/** Writes the {@link NodeStartState} that a remote node reports when its connection begins. */
final class RemoteStartState {

  private RemoteStartState() {}

  /**
   * Writes to the CIB whether the node starts in standby, and waits for the write, so that the node
   * is never online without that setting.
   */
  static void record(RoleContext context, String node, String state) throws IOException {
    Optional<String> standby = NodeStartState.standby(node, state, context.log());
    if (standby.isEmpty()) {
      return;
    }
    try (IpcClient cib =
        IpcClient.connect(ClientOptions.of(context.socket("cib"), "executor", context.build()))) {
      Element configuration = cib.request(Element.of("query", "section", "configuration"));
      Element _ = cib.request(NodeStartState.change(entry(configuration, node), standby.get()));
    } catch (IpcException e) {
      throw new IOException("its start state can't be written into the CIB: " + e.getMessage(), e);
    }
  }

  static Element entry(Element configuration, String node) {
    return NodeDefinition.all(configuration).stream()
        .filter(known -> known.name().equals(node))
        .flatMap(known -> known.listed().stream())
        .findFirst()
        .orElse(Element.of("node", "id", node, "uname", node, "type", "remote"));
  }
}

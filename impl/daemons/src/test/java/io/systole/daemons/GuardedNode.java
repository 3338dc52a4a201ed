package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.cib.CibRole;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.testing.roles.CibRounds;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import io.systole.xml.Element;
import java.nio.file.Path;

/**
 * A node with the sockets of all roles. Only the CIB manager is real. The others report whether a
 * request came through to them.
 */
final class GuardedNode extends RoleNode {

  /** The code of the answer to what came through. */
  static final String CAME_THROUGH = "came-through";

  /**
   * @param group whose members may talk to the daemons
   */
  GuardedNode(Path folder, String group, ImmutableList<String> roles) throws Exception {
    super(
        NodeSettings.write(folder, "node1", "group='" + group + "'", NodeSettings.engine("node1")),
        new MemoryCluster());
    timers().useClock();
    for (String role : roles) {
      start(() -> role.equals(CibRole.NAME) ? new CibRole() : new Told(role));
    }
    CibRounds.synchronise(this);
  }

  /** Asks as the user of the daemons, who here is root. */
  Element ask(String role, Element body) throws IpcException {
    try (IpcClient client = connect(role, ClientListener.NONE)) {
      return client.request(body);
    }
  }

  /**
   * Switches the lists off, or on with one role for a user.
   *
   * @param permissions of that role, each a kind and an XPath
   */
  void lists(String user, boolean on, ImmutableList<ImmutableList<String>> permissions)
      throws IpcException {
    Element.Builder role = Element.builder("acl_role").attribute("id", "role");
    for (int i = 0; i < permissions.size(); i++) {
      role.child(
          Element.of("acl_permission", "id", "permission-" + i)
              .with("kind", permissions.get(i).get(0))
              .with("xpath", permissions.get(i).get(1)));
    }
    Element acls =
        Element.of("acls")
            .plus(Element.of("acl_target", "id", user).plus(Element.of("role", "id", "role")))
            .plus(role.build());
    Element option =
        Element.of("nvpair", "id", "on", "name", "enable-acl", "value", Boolean.toString(on));
    Element options =
        Element.of("crm_config")
            .plus(Element.of("cluster_property_set", "id", "options").plus(option));
    Element _ =
        client(CibRole.NAME)
            .request(
                Element.of("change")
                    .plus(Element.of("replace", "section", "acls").plus(acls))
                    .plus(Element.of("replace", "section", "crm_config").plus(options)));
  }

  /**
   * Answers what comes through with a code of its own, and the question for attributes with two.
   */
  private record Told(String name) implements Role {

    @Override
    public void start(RoleContext context) {}

    @Override
    public void requested(IpcRequest request) {
      if (request.body().is("attributes")) {
        request.reply(
            Element.of("attributes", "synchronised", "true")
                .plus(Element.of("attribute", "node", "node1", "name", "open", "value", "1"))
                .plus(Element.of("attribute", "node", "node1", "name", "hidden", "value", "2")));
      } else {
        request.fail(new IpcError(CAME_THROUGH, "it came through", ""));
      }
    }

    @Override
    public void stop() {}
  }
}

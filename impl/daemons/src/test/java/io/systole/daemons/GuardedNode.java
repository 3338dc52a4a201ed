package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.cib.CibRole;
import io.systole.daemons.local.LocalBus;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.RoleHost;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node with the sockets of all roles. Only the CIB manager is real. The others report whether a
 * request came through to them.
 */
final class GuardedNode implements AutoCloseable {

  /** The code of the answer to what came through. */
  static final String CAME_THROUGH = "came-through";

  private static final NodeName NODE = new NodeName("node1");

  private final LocalBus bus = new LocalBus();
  private final NodeConfiguration configuration;
  private final List<RoleHost> hosts = new ArrayList<>();
  private final IpcClient cib;

  /**
   * @param group whose members may talk to the daemons
   */
  GuardedNode(Path folder, String group, ImmutableList<String> roles) throws Exception {
    this.configuration =
        new NodeConfiguration(
            folder.resolve("systole.xml"),
            "test",
            NODE,
            folder.resolve("state"),
            folder.resolve("run"),
            folder.resolve("log"),
            Optional.of(group),
            Optional.empty(),
            new NodeConfiguration.Engine(
                NodeConfiguration.EngineType.COROSYNC,
                1,
                false,
                Optional.empty(),
                ImmutableList.of()),
            new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
            NodeConfiguration.Supervision.DEFAULT);
    for (String role : roles) {
      host(role.equals(CibRole.NAME) ? new CibRole() : new Told(role));
    }
    this.cib =
        IpcClient.connect(
            ClientOptions.of(socket(CibRole.NAME), "test", "test"), ClientListener.NONE);
    synchronise();
  }

  private void host(Role role) throws RoleException {
    hosts.add(
        RoleHost.start(
            role,
            new RoleHost.Surroundings(
                configuration, (_, _, _) -> bus.engine(NODE), "test", _ -> {})));
  }

  private void synchronise() throws IpcException {
    Element state = cib.request(Element.of("state"));
    while (!state.has("replicas")) {
      Thread.onSpinWait();
      state = cib.request(Element.of("state"));
    }
    Element order =
        Element.builder("synchronise")
            .attributes("epoch", "1", "coordinator", NODE.value(), "source", NODE.value())
            .attributes("replicas", state.attribute("replicas", ""), "quorate", "true")
            .build();
    Element _ = cib.request(order);
  }

  Path socket(String role) {
    return configuration.socket(role);
  }

  /** Asks as the user of the daemons, who here is root. */
  Element ask(String role, Element body) throws IpcException {
    try (IpcClient client =
        IpcClient.connect(ClientOptions.of(socket(role), "test", "test"), ClientListener.NONE)) {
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
        cib.request(
            Element.of("change")
                .plus(Element.of("replace", "section", "acls").plus(acls))
                .plus(Element.of("replace", "section", "crm_config").plus(options)));
  }

  /** Stops the role that was started last. */
  void stopLast() {
    hosts.removeLast().close();
  }

  @Override
  public void close() {
    cib.close();
    hosts.reversed().forEach(RoleHost::close);
    bus.close();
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

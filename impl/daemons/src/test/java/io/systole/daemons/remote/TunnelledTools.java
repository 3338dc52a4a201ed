package io.systole.daemons.remote;

import io.systole.daemons.cib.CibNode;
import io.systole.daemons.runtime.ManualNode;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerOptions;
import io.systole.node.config.NodeConfiguration;
import io.systole.remote.TunnelMessage;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;

/**
 * Tools of the remote node {@code far}, behind a tunnel to {@code n1}. The CIB manager is real, and
 * the other daemons are played. {@code n2} is lost, and {@code gone} runs but is not configured.
 */
final class TunnelledTools implements AutoCloseable {

  private static final String CLUSTER =
      """
      <change>
        <modify section='' create='true'><cib have-quorum='1' dc-uuid='1'>
          <configuration>
            <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
            <resources>
              <primitive id='web' class='systemd' type='web'/>
              <primitive id='db' class='systemd' type='db'/>
            </resources>
          </configuration>
          <status>
            <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member'
              expected='member'><lrm id='1'><lrm_resources>%s</lrm_resources></lrm></node_state>
            <node_state id='2' uname='n2' in_ccm='false' crmd='offline' join='down'
              expected='member'><lrm id='2'><lrm_resources>%s</lrm_resources></lrm></node_state>
          </status>
        </cib></modify>
      </change>
      """
          .formatted(started("web") + started("db") + started("gone"), started("web"));

  private static final String ATTRIBUTES =
      """
      <attributes synchronised='true'>
        <attribute node='far' name='colour' value='red'/>
        <attribute node='far' name='last-failure-db#start_0' value='5'/>
        <attribute node='n1' name='colour' value='blue'/>
        <attribute node='n1' name='fail-count-web#monitor_10000' value='1'/>
        <attribute node='n1' name='fail-count-web#start_0' value='1'/>
      </attributes>
      """;

  private static final String CONTROLLER =
      """
      <controller-state node='n1' dc='n1'>
        <node name='n1' member='true'/><node name='n2' member='false'/>
      </controller-state>
      """;

  private final CibNode cib;
  private final ManualNode node;
  private final RemoteCommandTunnel tunnel;
  private final List<IpcServer> played = new ArrayList<>();
  private final List<Element> asked = new CopyOnWriteArrayList<>();
  private final BlockingQueue<TunnelMessage> received = new LinkedBlockingQueue<>();
  private int sessions;

  TunnelledTools(Path folder) throws Exception {
    node = new ManualNode(folder.resolve("n1"), NodeSettings.engine(1));
    cib =
        CibNode.alone(
            folder,
            Optional.of(
                new NodeConfiguration.Remote(
                    "127.0.0.1", folder.resolve("accounts"), false, Optional.empty())));
    cib.ask(CLUSTER);
    Element attributes = Xml.parse(ATTRIBUTES);
    Element controller = Xml.parse(CONTROLLER);
    Element rest = Xml.parse("<answers><answer node='n1'><rest/></answer></answers>");
    play("attributes", body -> body.is("update") ? Element.of("updated") : attributes);
    play("controller", body -> body.is("ask-nodes") ? rest : controller);
    play(
        "fencer",
        body ->
            Element.of(
                "fenced", "status", body.attribute("target", "").equals("n2") ? "ok" : "failed"));
    tunnel = new RemoteCommandTunnel(node, "far", received::add);
  }

  static Element command(String operation, String section, int options, Element data) {
    return Element.of("cib_command", "cib_op", operation, "cib_section", section)
        .with("cib_callopt", Integer.toString(options))
        .plus(Element.of("cib_calldata").plus(data));
  }

  Element query(String section, int options) throws InterruptedException {
    Element reply = ask("cib_rw", command("cib_query", section, options, Element.of("none")));
    return reply.child("cib_calldata").orElseThrow().children().getFirst();
  }

  /** Returns Pacemaker's number of the result. */
  int write(String operation, String section, int options, Element data)
      throws InterruptedException {
    return Integer.parseInt(
        ask("cib_rw", command(operation, section, options, data)).attribute("cib_rc", ""));
  }

  void subscribe() throws InterruptedException {
    Element subscription =
        Element.of("cib-callback", "cib_op", "cib_notify", "cib_notify_type", "cib_diff_notify");
    Element _ = ask("cib_ro", subscription.with("cib_notify_activate", "1"));
  }

  Element nextPatch() throws InterruptedException {
    return take("event").orElseThrow();
  }

  Element ask(String server, Element request) throws InterruptedException {
    send(server, request);
    return take("response").orElseThrow();
  }

  /** Returns empty if the tool is disconnected. */
  Optional<Element> askController(Element request, Element data) throws InterruptedException {
    send("crmd", request.plus(Element.of("crm_xml").plus(data)));
    return take("event");
  }

  /** Switches the access lists on. The node has these permissions, each as KIND=XPATH. */
  void restrict(String... permissions) throws IpcException {
    Element role = Element.of("acl_role", "id", "guest");
    for (String permission : permissions) {
      String[] parts = permission.split("=", 2);
      String id = "p" + role.children().size();
      role = role.plus(Element.of("acl_permission", "id", id, "kind", parts[0], "xpath", parts[1]));
    }
    String target = "<acl_target id='t' name='far'><role id='guest'/></acl_target>";
    cib.ask(
        """
        <change><modify section='' create='true'><cib><configuration>
          <crm_config><cluster_property_set id='o'>
            <nvpair id='acl' name='enable-acl' value='true'/>
          </cluster_property_set></crm_config>
          <resources><primitive id='far' class='ocf' provider='pacemaker' type='remote'/></resources>
          <acls>%s</acls>
        </configuration></cib></modify></change>
        """
            .formatted(permissions.length == 0 ? "" : Xml.writeBare(role) + target));
  }

  /** Sends a request of Systole's tools, and returns the name of the answer. */
  String askOwn(String role, String request) throws Exception {
    return ask(TunnelMessage.NATIVE + role, Xml.parse(request)).name();
  }

  /** Returns the answer to the node's wish to leave. */
  String leave() throws InterruptedException {
    tunnel.received(TunnelMessage.of("shutdown_req", TunnelMessage.OWN_SESSION));
    return received.take().operation();
  }

  Element own() throws IpcException {
    return cib.ask("<query/>");
  }

  boolean has(String path) throws IpcException {
    return !cib.ask(Element.of("query", "xpath", path).toString()).children().isEmpty();
  }

  /** Each as "NODE RESOURCE". */
  List<String> histories() throws IpcException {
    return own().child("status").orElseThrow().children().stream()
        .flatMap(state ->
            state
                .descendants()
                .filter(one -> one.is("lrm_resource"))
                .map(one -> state.attribute("uname", "") + " " + one.id()))
        .toList();
  }

  /** Each as "NODE NAME=VALUE", or without a value. */
  List<String> updates() {
    return asked.stream()
        .filter(body -> body.is("update"))
        .map(body ->
            body.attribute("node", "")
                + " "
                + body.attribute("name", "")
                + body.attribute("value").map(value -> "=" + value).orElse(""))
        .toList();
  }

  List<Element> fencerRequests() {
    return asked.stream().filter(body -> body.is("fence")).toList();
  }

  @Override
  public void close() {
    tunnel.close();
    played.forEach(IpcServer::close);
    cib.close();
  }

  private void send(String server, Element request) {
    String session = Integer.toString(++sessions);
    tunnel.received(TunnelMessage.opening(session, server));
    tunnel.received(TunnelMessage.request(session, "1", "root", request));
  }

  /** Messages of other kinds stay for a later call. */
  private Optional<Element> take(String operation) throws InterruptedException {
    List<TunnelMessage> others = new ArrayList<>();
    TunnelMessage message = received.take();
    while (!message.operation().equals(operation) && !message.operation().equals("destroy")) {
      others.add(message);
      message = received.take();
    }
    received.addAll(others);
    return message.body();
  }

  private void play(String role, UnaryOperator<Element> answers) throws IpcException {
    played.add(
        IpcServer.open(
            ServerOptions.of(node.socket(role), role, node.build()),
            request -> {
              asked.add(request.body());
              request.reply(answers.apply(request.body()));
            }));
  }

  private static String started(String id) {
    return """
    <lrm_resource id='%1$s' class='systemd' type='%1$s'>
      <lrm_rsc_op id='%1$s_last_0' operation='start' operation_key='%1$s_start_0' call-id='2'
        rc-code='0' op-status='0' interval='0'/>
    </lrm_resource>
    """
        .formatted(id);
  }
}

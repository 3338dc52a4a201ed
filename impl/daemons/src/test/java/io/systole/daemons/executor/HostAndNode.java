package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import io.systole.agents.AgentCall;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.PlayedRequest;
import io.systole.daemons.runtime.RoleException;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * The executors of a host and of its remote node {@code far}, on the test's thread. Messages
 * between them wait until the test delivers them.
 */
final class HostAndNode implements AutoCloseable {

  static final String INTERVAL = "CRM_meta_interval";
  static final String HOUR = "3600000";

  final ManualNode host;
  final ManualNode far;
  final PlayedAgents agents;

  /** The messages of the remote node that are on their way. */
  final Queue<Element> news = new ArrayDeque<>();

  private final List<PlayedConnection> connections = new ArrayList<>();
  private final ExecutorRole role = new ExecutorRole(this::newConnection);
  private RemoteExecutor executor;
  private Queue<Element> events = new ArrayDeque<>();
  private int actions;

  HostAndNode(Path folder) throws Exception {
    host = new ManualNode(folder.resolve("host"), NodeSettings.engine(1));
    far = new ManualNode(folder.resolve("far"), NodeSettings.engine(1));
    agents = new PlayedAgents(far);
    executor = new RemoteExecutor(agents.context());
    startHost();
  }

  RemoteExecutor executor() {
    return executor;
  }

  /** The newest one. */
  PlayedConnection connection() {
    return connections.getLast();
  }

  /** Starts a connection that joins the node, and returns the event of that start. */
  Element connect() throws XmlException {
    orderConnection("start");
    join();
    return Iterables.getOnlyElement(events("far"));
  }

  /** The node accepts the join of the newest connection. */
  void join() throws XmlException {
    Element join = connection().dialer().join().orElseThrow();
    assertTrue(executor.accepts(join));
    executor.join(join, news::add);
    connection().receive(news.remove());
    establish();
    exchange();
  }

  /** The newest connection is made, whether the node has joined or not. */
  void establish() {
    connection().connected().complete(PlayedConnection.ok());
    host.driver().settle();
  }

  void lose() {
    connection().close();
    host.driver().settle();
  }

  void toNode() throws XmlException {
    while (!connection().sent.isEmpty()) {
      executor.received(connection().sent.remove());
    }
    far.driver().settle();
  }

  void exchange() throws XmlException {
    do {
      toNode();
      while (!news.isEmpty()) {
        connection().receive(news.remove());
      }
      host.driver().settle();
    } while (!connection().sent.isEmpty());
  }

  /** Messages that are on their way are lost. The new connection is not made yet. */
  void restartHost() throws RoleException {
    role.stop();
    host.driver().settle();
    executor.disconnected();
    news.clear();
    startHost();
  }

  void restartNode() throws RoleException {
    executor.close();
    executor = new RemoteExecutor(agents.context());
  }

  PlayedRequest ask(Element request) {
    return host.ask(role, request);
  }

  void seeEpoch(int epoch) {
    ask(Element.of("history", "epoch", Integer.toString(epoch), "coordinator", "node1"));
  }

  void wantWatches(String... resources) {
    ask(naming("set-watches", resources));
  }

  /** The watches that the host knows, each as {@code RESOURCE=SUBJECT}. */
  List<String> watches(String... resources) {
    return ask(naming("watches", resources)).answer().children().stream()
        .map(watch -> watch.attribute("rsc", "") + "=" + watch.attribute("subject", ""))
        .toList();
  }

  void orderConnection(String operation, String... parameters) {
    Element order = operation("far", "remote", operation, parameters);
    assertEquals(Element.of("accepted"), ask(ExecutorNode.execute(1, order)).answer());
  }

  /** An {@code <execute>} of epoch 1 for the remote node. */
  Element request(String resource, String operation, String... parameters) {
    return ExecutorNode.execute(
        1,
        operation(resource, "Web", operation, parameters)
            .with("on_node", "far")
            .with("router_node", "n1"));
  }

  PlayedRequest order(String resource, String operation, String... parameters) {
    return ask(request(resource, operation, parameters));
  }

  /** Lets an operation succeed on the joined node, and returns the call of its agent. */
  AgentCall run(String resource, String operation, String... parameters) throws XmlException {
    order(resource, operation, parameters);
    exchange();
    AgentCall call = agents.finish();
    exchange();
    assertEquals(List.of(operation + " 0"), results(resource));
    return call;
  }

  /** Takes the events of a resource. */
  List<Element> events(String resource) {
    List<Element> own =
        events.stream().filter(event -> event.attribute("rsc", "").equals(resource)).toList();
    events.removeAll(own);
    return own;
  }

  /** The same, each as {@code OPERATION STATUS}. */
  List<String> results(String resource) {
    return events(resource).stream()
        .map(event -> event.attribute("operation", "") + " " + event.attribute("op-status", ""))
        .toList();
  }

  /** The host's history of the remote node. */
  String history() {
    Element all = ask(Element.of("subscribe", "remote-nodes", "true")).answer();
    return Xml.write(all.child("remote-node").orElseThrow());
  }

  @Override
  public void close() {
    role.stop();
    executor.close();
  }

  private void startHost() throws RoleException {
    role.start(new PlayedAgents(host).context());
    PlayedRequest subscription = new PlayedRequest(Element.of("subscribe"));
    role.requested(subscription);
    events = subscription.events();
    host.driver().settle();
  }

  private RemoteConnection newConnection() {
    connections.add(new PlayedConnection(agents));
    return connections.getLast();
  }

  private Element operation(String resource, String type, String name, String... parameters) {
    return Element.of("rsc_op", "operation", name, "transition-key", ++actions + ":1:0:test")
        .plus(
            Element.of("primitive", "id", resource, "class", "ocf", "provider", "pacemaker")
                .with("type", type))
        .plus(Element.of("attributes", parameters));
  }

  private static Element naming(String request, String... resources) {
    return Element.of(request)
        .withChildren(Stream.of(resources).map(id -> Element.of("primitive", "id", id)).toList());
  }
}

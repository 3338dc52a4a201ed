package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.shell.NodeQueries;
import io.systole.cib.values.Values;
import io.systole.kernel.PlainText;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The shell traces of the next calls of a resource's agent, without secrets.
 *
 * @param calls the traced calls; fewer than requested if the time has run out
 * @param untraced a message for each node that refused a request to trace, or did not answer it
 */
public record AgentTrace(
    String resource, ImmutableList<Call> calls, ImmutableList<String> untraced) {

  public static final int MAX_CALLS = 100;

  /**
   * One call of an agent.
   *
   * @param result the result in words
   * @param omittedBytes the number of bytes cut from the beginning of a long trace
   * @param lines the trace, and then the agent's standard error
   */
  public record Call(
      String resource,
      String node,
      String operation,
      long intervalMillis,
      String result,
      long tookMillis,
      long omittedBytes,
      ImmutableList<String> lines) {

    /** The line above the trace, such as "monitor of db on node1: ok, 12 ms". */
    public String heading() {
      return PlainText.line(
          operation
              + " of "
              + resource
              + " on "
              + node
              + ": "
              + result
              + ", "
              + tookMillis
              + " ms"
              + (omittedBytes > 0 ? "; its first " + omittedBytes + " bytes are left out" : ""));
    }
  }

  /**
   * A request to trace the next calls of a resource's agent.
   *
   * @param node the node to trace; empty for all nodes
   * @param limit how long to wait for the requested number of calls
   */
  public record Wanted(String resource, Optional<String> node, int calls, Duration limit) {

    /** Parses how many agent calls the user wants traced. The default is 1. */
    public static int calls(Optional<String> text) throws AdminException {
      return Values.strictNumber(text.orElse("1"))
          .filter(number -> number >= 1 && number <= MAX_CALLS)
          .orElseThrow(() ->
              AdminException.usage(
                  "'" + text.orElse("") + "' is no number of calls",
                  "Give 1 to " + MAX_CALLS + "."))
          .intValue();
    }
  }

  /**
   * Polls the executors for traced agent calls. An executor answers when a call ends, or after one
   * second.
   *
   * @param ended receives each call as soon as it has ended
   */
  public static AgentTrace of(Session session, Wanted wanted, Consumer<Call> ended)
      throws AdminException {
    ClusterState cluster = Services.present(session.cib().query(""));
    Element question = question(cluster, wanted);
    List<Call> calls = new ArrayList<>();
    Map<String, String> untraced = new TreeMap<>();
    long begun = System.nanoTime();
    while (calls.size() < wanted.calls
        && Duration.ofNanos(System.nanoTime() - begun).compareTo(wanted.limit) < 0) {
      for (Element node : ask(session, question, untraced)) {
        for (Element one : node.children("traced-call")) {
          if (calls.size() < wanted.calls) {
            calls.add(call(node.attribute("node", ""), one));
            ended.accept(calls.getLast());
          }
        }
      }
    }
    var _ = NodeQueries.askAgents(session, question.with("last", "true"), session.reachableNodes());
    return new AgentTrace(
        wanted.resource, ImmutableList.copyOf(calls), ImmutableList.copyOf(untraced.values()));
  }

  private static Element question(ClusterState cluster, Wanted wanted) throws AdminException {
    Element.Builder question =
        Element.builder("agent-trace").attribute("session", UUID.randomUUID().toString());
    ActivePrimitives.instances(cluster, wanted.resource).stream()
        .flatMap(ActivePrimitives::primitives)
        .map(Resource::configId)
        .distinct()
        .forEach(id -> question.child(Element.of("primitive", "id", id)));
    List<Node> nodes =
        wanted.node.isPresent()
            ? List.of(ActivePrimitives.node(cluster, wanted.node.get()))
            : cluster.nodes();
    nodes.forEach(node -> question.child(Element.of("node", "name", node.name())));
    return question.build();
  }

  private static List<Element> ask(Session session, Element question, Map<String, String> untraced)
      throws AdminException {
    List<Element> tracing = new ArrayList<>();
    for (NodeQueries.Answer answer :
        NodeQueries.askAgents(session, question, session.reachableNodes())) {
      if (answer.content().isEmpty()) {
        untraced.put(answer.node(), answer.node() + " has not answered: " + answer.reason());
      }
      for (Element node : answer.content().map(Element::children).orElse(ImmutableList.of())) {
        String name = node.attribute("node", "");
        node.attribute("refused")
            .ifPresentOrElse(
                reason -> untraced.put(name, name + " has refused: " + reason),
                () -> tracing.add(node));
      }
    }
    if (tracing.isEmpty()) {
      throw new AdminException(
          Kind.UNAVAILABLE,
          "no node traces the calls"
              + (untraced.isEmpty() ? "" : ": " + String.join("; ", untraced.values())),
          "The node has to be online, and to have this version.");
    }
    return tracing;
  }

  private static Call call(String node, Element call) {
    return new Call(
        call.attribute("rsc", ""),
        node,
        call.attribute("operation", ""),
        number(call, "interval"),
        call.attribute("result", ""),
        number(call, "exec-time"),
        number(call, "dropped"),
        call.text().lines().map(PlainText::line).collect(ImmutableList.toImmutableList()));
  }

  private static long number(Element call, String name) {
    return Values.strictNumber(call.attribute(name, "")).orElse(0L);
  }
}

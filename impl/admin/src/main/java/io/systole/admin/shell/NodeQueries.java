package io.systole.admin.shell;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.cib.values.Values;
import io.systole.node.validation.AgentValidationCall;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Asks nodes a question through this node's controller, over the cluster's own connections. */
public final class NodeQueries {

  private NodeQueries() {}

  /**
   * The answer of one node.
   *
   * @param content empty if the node has not answered
   * @param reason why the node has not answered
   * @param receivedMillis the time of receipt by this node's clock, since 1970
   */
  public record Answer(
      String node, Optional<Element> content, String reason, long receivedMillis) {}

  /**
   * Returns an answer for each node. All are empty if this node's controller does not run.
   *
   * @throws AdminException if access control lists restrict the caller
   */
  public static List<Answer> ask(Session session, Element question, List<String> nodes)
      throws AdminException {
    return answers(session, Element.of("ask-nodes").plus(question), nodes);
  }

  /** Has the nodes run or trace agents. Users restricted by access lists may not call this. */
  public static List<Answer> askAgents(Session session, Element question, List<String> nodes)
      throws AdminException {
    return answers(session, Element.of(AgentValidationCall.REQUEST).plus(question), nodes);
  }

  private static List<Answer> answers(Session session, Element unaddressed, List<String> nodes)
      throws AdminException {
    if (nodes.isEmpty()) {
      return List.of();
    }
    requireUnrestricted(session);
    Element request = unaddressed;
    for (String node : nodes) {
      request = request.plus(Element.of("node", "name", node));
    }
    try (ClusterClient client = session.cluster()) {
      return client.askNodes(request).children().stream().map(NodeQueries::answer).toList();
    } catch (AdminException e) {
      if (e.kind() == Kind.NOT_ALLOWED) {
        throw e;
      }
      return nodes.stream()
          .map(node -> new Answer(node, Optional.empty(), e.getMessage(), 0))
          .toList();
    }
  }

  /**
   * Fails if access lists restrict the user. The controller cannot check that, because it does not
   * know for whom this process acts. So this method queries the configuration history, which the
   * CIB manager refuses to restricted users.
   */
  public static void requireUnrestricted(Session session) throws AdminException {
    String user = session.environment(CibAccess.USER_VARIABLE);
    if (!user.isEmpty()) {
      Element _ = session.cluster().query(Element.of("history", "user", user));
    } else if (session.actsForAnother()) {
      Element _ = session.cluster().query(Element.of("history"));
    }
  }

  private static Answer answer(Element answer) {
    return new Answer(
        answer.attribute("node", ""),
        answer.children().stream().filter(child -> !child.is("no-answer")).findFirst(),
        answer.child("no-answer").flatMap(none -> none.attribute("reason")).orElse(""),
        Values.strictNumber(answer.attribute("received-millis", "")).orElse(0L));
  }
}

package io.systole.node.access;

import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.xml.Element;
import java.util.ServiceLoader;

/**
 * Computes plans and states on the whole CIB for a user who may read only a part of it. The module
 * admin provides this service to the CIB manager. Source: ADR 58.
 */
public interface CibQuestions {

  /** The name of the child of {@code <query>} that contains a question. */
  String QUESTION = "question";

  /** The attribute that marks a question as slow, because it needs the {@link Controller}. */
  String ASKS_AGENTS = "asks-agents";

  /** The name of the element that answers a question. */
  String ANSWER = "filtered-answer";

  /** The attribute that asks for the answer which the CIB manager keeps up to date. */
  String KEPT = "kept";

  static CibQuestions service() {
    return ServiceLoader.load(CibQuestions.class).findFirst().orElseThrow();
  }

  /** The result or the refusal, without the names and values that the user may not read. */
  Element answer(Element question, Cib whole, CibUser user, Controller controller);

  /** Answers a question without a cluster, so no agents can be asked. */
  default Element answer(Element question, Cib whole, CibUser user) {
    return answer(question, whole, user, Controller.NONE);
  }

  /** Access to this node's controller. A request blocks until the nodes have answered. */
  @FunctionalInterface
  interface Controller {

    Controller NONE = _ -> noAnswer("there is no cluster");

    /** The reply to {@code <ask-agents>}, or else {@link #noAnswer}. */
    Element ask(Element request);

    static Element noAnswer(String reason) {
      return Element.of("no-answer", "reason", reason);
    }
  }
}

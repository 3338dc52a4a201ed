package io.systole.node.access;

import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.xml.Element;
import java.util.ServiceLoader;

/**
 * Computes plans and states on the whole CIB for a user who may read a part of it. The module admin
 * provides it as a service to the CIB manager. Source: ADR 58.
 */
public interface CibQuestions {

  /** The child of {@code <query>} that has a question. */
  String QUESTION = "question";

  /** The attribute of a question that needs the {@link Controller}, and so takes long. */
  String ASKS_AGENTS = "asks-agents";

  /** The reply to a question. */
  String ANSWER = "filtered-answer";

  /** An attribute of a question whose answer the CIB manager shall keep current. */
  String KEPT = "kept";

  static CibQuestions service() {
    return ServiceLoader.load(CibQuestions.class).findFirst().orElseThrow();
  }

  /** The result or the refusal, without the names and values that the user may not read. */
  Element answer(Element question, Cib whole, CibUser user, Controller controller);

  /** The same without a cluster. */
  default Element answer(Element question, Cib whole, CibUser user) {
    return answer(question, whole, user, Controller.NONE);
  }

  /** This node's controller. It blocks until the nodes have answered. */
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

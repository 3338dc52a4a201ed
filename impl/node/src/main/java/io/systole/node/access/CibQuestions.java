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

  /** The attribute of a question that runs agents by the {@link Controller}, and so is slow. */
  String ASKS_AGENTS = "asks-agents";

  /** The tag of the XML element that contains the answer to a question. */
  String ANSWER = "filtered-answer";

  /** The attribute of a question that asks for the CIB manager's cached, up-to-date answer. */
  String KEPT = "kept";

  static CibQuestions service() {
    return ServiceLoader.load(CibQuestions.class).findFirst().orElseThrow();
  }

  /** Answers or refuses a question, without the names and values that the user may not read. */
  Element answer(Element question, Cib whole, CibUser user, Controller controller);

  /** Answers a question without a cluster, so no agents can be asked. */
  default Element answer(Element question, Cib whole, CibUser user) {
    return answer(question, whole, user, Controller.NONE);
  }

  /** Sends requests to this node's controller. Each blocks until all nodes have answered. */
  @FunctionalInterface
  interface Controller {

    Controller NONE = _ -> noAnswer("there is no cluster");

    /** Sends an {@code <ask-agents>}, and returns the reply, or {@link #noAnswer} on failure. */
    Element ask(Element request);

    static Element noAnswer(String reason) {
      return Element.of("no-answer", "reason", reason);
    }
  }
}

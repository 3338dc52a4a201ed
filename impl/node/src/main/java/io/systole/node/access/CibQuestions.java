package io.systole.node.access;

import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.xml.Element;
import java.util.ServiceLoader;

/**
 * Answers questions, such as a preview, that need the whole CIB, for a user who may read only a
 * part of it. The module admin provides this service to the CIB manager. Source: ADR 58.
 */
public interface CibQuestions {

  /** The child of a {@code <query>} that asks for a computed result, such as a preview. */
  String QUESTION = "question";

  /** The XML attribute that marks a {@code <question>} as slow, because it has to run agents. */
  String ASKS_AGENTS = "asks-agents";

  /** The XML element in which the CIB manager answers a {@code <question>}. */
  String ANSWER = "filtered-answer";

  /** This XML attribute of a {@code <question>} asks for an answer that is kept up to date. */
  String KEPT = "kept";

  static CibQuestions service() {
    return ServiceLoader.load(CibQuestions.class).findFirst().orElseThrow();
  }

  /** Answers or refuses a {@code <question>}. The answer omits all that the user may not read. */
  Element answer(Element question, Cib whole, CibUser user, Controller controller);

  /** Answers a {@code <question>} from the CIB alone, without running agents on any node. */
  default Element answer(Element question, Cib whole, CibUser user) {
    return answer(question, whole, user, Controller.NONE);
  }

  /** Runs agents on the nodes through the local controller, and waits for all replies. */
  @FunctionalInterface
  interface Controller {

    Controller NONE = _ -> noAnswer("there is no cluster");

    /** Sends the request to the local controller. Returns its reply, or {@link #noAnswer}. */
    Element ask(Element request);

    static Element noAnswer(String reason) {
      return Element.of("no-answer", "reason", reason);
    }
  }
}

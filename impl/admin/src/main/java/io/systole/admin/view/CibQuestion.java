package io.systole.admin.view;

import io.systole.admin.AdminException;
import io.systole.node.access.CibQuestions;

/**
 * A question whose answer depends on the whole CIB. A caller who may read the whole CIB computes
 * the answer. For any other caller, the CIB manager computes and filters the answer.
 *
 * <p>Declare a question as a public record next to its result type. The CIB manager answers only
 * the questions that {@code QuestionServer} lists.
 *
 * @param <R> the type of the result, a public record or enum
 */
public interface CibQuestion<R> {

  Class<R> result();

  R answer(CibWithAclUser view) throws AdminException;

  /** Answers the question. Override this to ask the nodes through {@code controller}. */
  default R answer(CibWithAclUser view, CibQuestions.Controller controller) throws AdminException {
    return answer(view);
  }

  /** Whether answering takes long because agents have to run on the nodes. */
  default boolean asksAgents() {
    return false;
  }

  /** Asks how much of the CIB the user may read. */
  record Extent() implements CibQuestion<AclVisibility.Extent> {
    @Override
    public Class<AclVisibility.Extent> result() {
      return AclVisibility.Extent.class;
    }

    @Override
    public AclVisibility.Extent answer(CibWithAclUser view) {
      return view.visibility().extent();
    }
  }
}

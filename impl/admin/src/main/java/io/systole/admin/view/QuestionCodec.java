package io.systole.admin.view;

import io.systole.admin.AdminException;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;

/** Carries a {@link CibQuestion} to the holder of the whole CIB, and its result or refusal back. */
public final class QuestionCodec implements CibQuestions {

  /** An {@link AdminException} on its way. */
  public record Refused(AdminException.Kind kind, String problem, String remedy) {}

  @Override
  public Element answer(Element question, Cib whole, CibUser user, Controller controller) {
    try {
      CibQuestion<?> asked = RecordXml.read(CibQuestion.class, content(question));
      return Element.of(ANSWER)
          .plus(RecordXml.write(asked.answer(CibView.of(whole, user), controller)));
    } catch (AdminException e) {
      return Element.of(ANSWER, "refused", "true")
          .plus(RecordXml.write(new Refused(e.kind(), e.getMessage(), e.remedy())));
    }
  }

  static Element write(CibQuestion<?> question) {
    Element written = Element.of(QUESTION).plus(RecordXml.write(question));
    return question instanceof CibQuestion.Validated ? written.with(ASKS_AGENTS, "true") : written;
  }

  static <R> R result(Class<R> type, Element answer) throws AdminException {
    if (answer.has("refused")) {
      Refused refused = RecordXml.read(Refused.class, content(answer));
      throw new AdminException(refused.kind(), refused.problem(), refused.remedy());
    }
    return RecordXml.read(type, content(answer));
  }

  private static Element content(Element message) {
    return message.children().stream().findFirst().orElse(message);
  }
}

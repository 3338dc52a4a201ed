package io.systole.admin.view;

import io.systole.admin.AdminException;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Encodes a {@link CibQuestion} for the CIB manager, and its result or refusal, as XML. */
public final class QuestionCodec {

  private QuestionCodec() {}

  public record Refused(AdminException.Kind kind, String problem, String remedy) {}

  public static Element write(CibQuestion<?> question) {
    Element written =
        Element.of(CibQuestions.QUESTION)
            .plus(RecordXml.write(question).with(RecordXml.TYPE, name(question.getClass())));
    return question.asksAgents() ? written.with(CibQuestions.ASKS_AGENTS, "true") : written;
  }

  public static CibQuestion<?> read(Element message, List<Class<? extends CibQuestion<?>>> known)
      throws AdminException {
    Element content = content(message);
    return RecordXml.read(
        CibQuestion.class,
        () ->
            known.stream()
                .filter(type -> name(type).equals(content.attribute(RecordXml.TYPE, "")))
                .findFirst()
                .orElseThrow(),
        content);
  }

  public static Element writeResult(Object result) {
    return Element.of(CibQuestions.ANSWER).plus(RecordXml.write(result));
  }

  public static Element writeRefusal(AdminException e) {
    return writeResult(new Refused(e.kind(), e.getMessage(), e.remedy())).with("refused", "true");
  }

  /** Decodes the result in a reply, if any. Throws if the CIB manager has refused the question. */
  public static <R> Optional<R> readResult(CibQuestion<R> question, Optional<Element> reply)
      throws AdminException {
    if (reply.isEmpty()) {
      return Optional.empty();
    }
    if (reply.get().has("refused")) {
      Refused refused = RecordXml.read(Refused.class, content(reply.get()));
      throw new AdminException(refused.kind(), refused.problem(), refused.remedy());
    }
    return Optional.of(RecordXml.read(question.result(), content(reply.get())));
  }

  /**
   * A question's name in messages: its class name without the suffix "Question", which serves only
   * to avoid clashes between class names.
   */
  private static String name(Class<?> question) {
    return question.getSimpleName().replace("Question", "");
  }

  private static Element content(Element message) {
    return message.children().stream().findFirst().orElse(message);
  }
}

package io.systole.admin.validation;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.node.access.CibQuestions;
import io.systole.node.validation.AgentValidationCall;
import io.systole.node.validation.AgentValidationResult;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the agents' validation calls on their nodes, all in one request. */
final class AgentValidationRunner {

  private final Map<AgentValidationCall, AgentValidationResult> results = new HashMap<>();

  AgentValidationRunner(CibQuestions.Controller controller, List<AgentValidationCall> wanted) {
    List<AgentValidationCall> calls =
        wanted.stream().distinct().limit(AgentValidationCall.MAX_CALLS).toList();
    if (calls.isEmpty()) {
      return;
    }
    ImmutableListMultimap<String, AgentValidationCall> byHost =
        Multimaps.index(calls, AgentValidationCall::host);
    Element.Builder request =
        Element.builder(AgentValidationCall.REQUEST)
            .child(
                Element.of(AgentValidationCall.QUESTION)
                    .withChildren(calls.stream().map(AgentValidationCall::toXml).toList()));
    byHost.keySet().forEach(host -> request.child(Element.of("node", "name", host)));
    Element answers = controller.ask(request.build());
    for (String host : byHost.keySet()) {
      note(byHost.get(host), answerOf(host, answers));
    }
  }

  /** The result of a call; empty if it did not run because there were too many calls. */
  Optional<AgentValidationResult> result(AgentValidationCall call) {
    return Optional.ofNullable(results.get(call));
  }

  private static Element answerOf(String host, Element answers) {
    return answers.children("answer").stream()
        .filter(answer -> answer.attribute("node", "").equals(host))
        .flatMap(answer -> answer.children().stream())
        .findFirst()
        .orElse(answers);
  }

  private void note(List<AgentValidationCall> calls, Element answer) {
    List<Element> each = answer.children(AgentValidationResult.TAG);
    for (int at = 0; at < calls.size(); at++) {
      results.put(
          calls.get(at),
          each.size() == calls.size()
              ? AgentValidationResult.read(each.get(at))
              : AgentValidationResult.unknown(reason(answer)));
    }
  }

  /** Why a node returned no result. For example, Systole 0.2.0 rejects validation requests. */
  private static String reason(Element answer) {
    String reason = answer.attribute("reason", "its answer is not understood");
    return reason.equals("it does not know <" + AgentValidationCall.QUESTION + ">")
        ? "it runs an older version"
        : reason;
  }
}

package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.validation.AgentValidationMode;
import io.systole.admin.validation.AgentValidationReport;
import io.systole.admin.view.CibWithViewer;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Has the agents validate an action's new values. A retry with equal values reuses the answers. */
final class AgentValidator {

  private final AgentValidationMode check;
  private List<Element> asked = List.of();
  private AgentValidationReport objections = AgentValidationReport.NONE;

  AgentValidator(AgentValidationMode check) {
    this.check = check;
  }

  /** The agents' warnings. Fails if an agent rejects a value and the mode is {@code REFUSES}. */
  ImmutableList<String> warnings(ActionWorkingCopy target) throws AdminException {
    if (check == AgentValidationMode.NONE
        || !target.access().isLive()
        || !ChangeVerifier.configures(target)
        || target.session().caller().isInPreview()) {
      return ImmutableList.of();
    }
    List<Element> resources =
        target.copy().root().at("configuration", "resources").stream().toList();
    if (!resources.equals(asked)) {
      objections = ask(target);
      asked = resources;
    }
    return objections.judged(check);
  }

  /** If the agents cannot be asked, the change still passes: it might repair that very fault. */
  private static AgentValidationReport ask(ActionWorkingCopy target) throws AdminException {
    Session session = target.session();
    AgentValidationReport.Validated question =
        new AgentValidationReport.Validated(
            Element.of("change").withChildren(target.copy().edits()),
            Instant.now().getEpochSecond());
    Optional<AgentValidationReport> filtered;
    try {
      filtered = session.cib().askIfRestricted(question);
    } catch (AdminException e) {
      if (e.kind() == AdminException.Kind.NOT_ALLOWED) {
        throw e;
      }
      return new AgentValidationReport(
          ImmutableList.of(), ImmutableList.of("no agent was asked: " + e.getMessage()));
    }
    return filtered.isPresent()
        ? filtered.get()
        : question.answer(CibWithViewer.of(target.cib()), request -> askAgents(session, request));
  }

  private static Element askAgents(Session session, Element request) {
    try {
      return session.askAgents(request);
    } catch (AdminException e) {
      return CibQuestions.Controller.noAnswer(e.getMessage());
    }
  }
}

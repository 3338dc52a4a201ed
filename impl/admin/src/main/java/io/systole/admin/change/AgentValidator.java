package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.validation.AgentValidationMode;
import io.systole.admin.validation.AgentValidationReport;
import io.systole.admin.view.CibWithAclUser;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Makes the agents validate an action's new values. Remembers their answers for a retry. */
final class AgentValidator {

  private final AgentValidationMode check;
  private List<Element> asked = List.of();
  private AgentValidationReport objections = AgentValidationReport.NONE;

  AgentValidator(AgentValidationMode check) {
    this.check = check;
  }

  /** Returns the agents' warnings. In the mode {@code REFUSES}, an invalid value throws. */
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

  /** If the agents cannot be reached, allows the change: it may be meant to fix that fault. */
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
        : question.answer(CibWithAclUser.of(target.cib()), request -> askAgents(session, request));
  }

  private static Element askAgents(Session session, Element request) {
    try {
      return session.askAgents(request);
    } catch (AdminException e) {
      return CibQuestions.Controller.noAnswer(e.getMessage());
    }
  }
}

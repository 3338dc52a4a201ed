package io.systole.admin.catalog;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.SwitchoverSourceAndTarget;
import io.systole.admin.change.ChangeVerifier;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.StepSimulation;
import io.systole.admin.nodes.Drain;
import io.systole.admin.pictures.PlanPicture;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.rehearse.FailoverPredictor;
import io.systole.admin.simulate.SimulationResult;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceGraph;
import io.systole.admin.status.WaitForIdle;
import io.systole.admin.validation.AgentValidationReport;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.admin.view.QuestionCodec;
import io.systole.admin.view.UnreadableElementGuard;
import io.systole.admin.view.UserVisibleCib;
import io.systole.admin.why.Reasons;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;

/** Answers the questions that the CIB manager receives from users with access lists. */
public final class QuestionServer implements CibQuestions {

  /** The only question classes that a message may name. */
  public static final ImmutableList<Class<? extends CibQuestion<?>>> QUESTIONS =
      ImmutableList.of(
          CibQuestion.Extent.class,
          ClusterStatus.Summary.class,
          UserVisibleCib.Displayed.class,
          Drain.Drained.class,
          FailoverPredictor.Losses.class,
          UnreadableElementGuard.Owners.class,
          UnreadableElementGuard.Shared.class,
          UnreadableElementGuard.Throughout.class,
          AgentValidationReport.Validated.class,
          Outcome.Reached.class,
          PlanPicture.Sketched.class,
          PlanPreview.PlanQuestion.class,
          StepSimulation.Steps.class,
          Reasons.WhyQuestion.class,
          ResourceGraph.Graph.class,
          SimulationResult.Simulated.class,
          StatusReport.Status.class,
          SwitchoverSourceAndTarget.Switch.class,
          ChangeVerifier.NewErrors.class,
          WaitForIdle.WorkLeft.class);

  @Override
  public Element answer(Element question, Cib whole, CibUser user, Controller controller) {
    try {
      return QuestionCodec.writeResult(
          QuestionCodec.read(question, QUESTIONS)
              .answer(CibWithAclUser.of(whole, user), controller));
    } catch (AdminException e) {
      return QuestionCodec.writeRefusal(e);
    }
  }
}

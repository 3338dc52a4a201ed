package io.systole.admin.view;

import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.SavedCib;
import io.systole.admin.access.WaitForIdle;
import io.systole.admin.actions.SwitchoverRoute;
import io.systole.admin.change.Expectation;
import io.systole.admin.change.HiddenParts;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.Prediction;
import io.systole.admin.change.Verification;
import io.systole.admin.failover.Surroundings;
import io.systole.admin.nodes.Drain;
import io.systole.admin.pictures.PlanPicture;
import io.systole.admin.plan.FilteredSimulation;
import io.systole.admin.plan.Forecast;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.SimulationResult;
import io.systole.admin.rehearse.Failovers;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.Progress;
import io.systole.admin.status.ResourceGraph;
import io.systole.admin.status.StatusReport;
import io.systole.admin.validation.Objections;
import io.systole.admin.why.Reasons;
import io.systole.node.access.CibQuestions;
import io.systole.scheduler.simulate.Request;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A question whose answer depends on the whole CIB. A caller who may read all of it computes the
 * answer. For any other caller the CIB manager does, and filters it.
 *
 * @param <R> a public record or enum
 */
public sealed interface CibQuestion<R> {

  Class<R> result();

  R answer(CibView view) throws AdminException;

  /** The answer where the nodes can be asked. Most questions need only the CIB. */
  default R answer(CibView view, CibQuestions.Controller controller) throws AdminException {
    return answer(view);
  }

  /** The answer for the caller. */
  default R ask(CibAccess access) throws AdminException {
    Optional<R> filtered = askIfRestricted(access);
    return filtered.isPresent() ? filtered.get() : answer(CibView.of(access.query("")));
  }

  /** The answer for a caller who has just read the CIB. */
  default R ask(CibAccess access, Element read) throws AdminException {
    Optional<R> filtered = askIfRestricted(access);
    return filtered.isPresent() ? filtered.get() : answer(CibView.of(read));
  }

  /** Empty if no access list applies to the caller. */
  default Optional<R> askIfRestricted(CibHolder access) throws AdminException {
    Optional<Element> answer = access.filteredAnswer(() -> QuestionCodec.write(this));
    return answer.isEmpty()
        ? Optional.empty()
        : Optional.of(QuestionCodec.result(result(), answer.get()));
  }

  /** The answer that the CIB manager keeps current; empty if it has none for the present CIB. */
  default Optional<R> kept(CibAccess access) throws AdminException {
    Optional<Element> answer =
        access
            .keptAnswer(() -> QuestionCodec.write(this).with(CibQuestions.KEPT, "true"))
            .filter(reply -> !reply.children().isEmpty());
    return answer.isEmpty()
        ? Optional.empty()
        : Optional.of(QuestionCodec.result(result(), answer.get()));
  }

  /** The fate of each service after the loss of its node. */
  record Losses(Surroundings surroundings) implements CibQuestion<Failovers> {
    @Override
    public Class<Failovers> result() {
      return Failovers.class;
    }

    @Override
    public Failovers answer(CibView view) {
      Element cib = view.whole();
      return new Failovers(
          new StatusFilter(view.visibility())
              .failovers(Failovers.of(cib, SavedCib.now(cib), surroundings).services()));
    }
  }

  /** The status, without the reports of the daemons. */
  record Status(List<String> missingControllers) implements CibQuestion<StatusReport> {
    @Override
    public Class<StatusReport> result() {
      return StatusReport.class;
    }

    @Override
    public StatusReport answer(CibView view) {
      return new StatusFilter(view.visibility())
          .report(StatusReport.of(view.whole(), missingControllers));
    }
  }

  /** The visible elements that an edit has to leave to their hidden users. */
  record Shared() implements CibQuestion<HiddenParts> {
    @Override
    public Class<HiddenParts> result() {
      return HiddenParts.class;
    }

    @Override
    public HiddenParts answer(CibView view) {
      return HiddenParts.of(view);
    }
  }

  /** It is refused if a meta-attribute would not reach the members of a resource. */
  record Throughout(String id, String name, String value)
      implements CibQuestion<Visibility.Extent> {
    @Override
    public Class<Visibility.Extent> result() {
      return Visibility.Extent.class;
    }

    @Override
    public Visibility.Extent answer(CibView view) throws AdminException {
      HiddenParts.checkMembers(view, id, name, value);
      return view.visibility().extent();
    }
  }

  /** It is refused if the caller could not distinguish the parts of programs from the others. */
  record Owners() implements CibQuestion<Visibility.Extent> {
    @Override
    public Class<Visibility.Extent> result() {
      return Visibility.Extent.class;
    }

    @Override
    public Visibility.Extent answer(CibView view) throws AdminException {
      HiddenParts.checkAuthors(view);
      return view.visibility().extent();
    }
  }

  /** The nodes and resources alone. */
  record Summary() implements CibQuestion<ClusterStatus> {
    @Override
    public Class<ClusterStatus> result() {
      return ClusterStatus.class;
    }

    @Override
    public ClusterStatus answer(CibView view) {
      return new StatusFilter(view.visibility()).status(ClusterStatus.of(view.whole()));
    }
  }

  /** Why a resource or node is treated as it is. */
  record Why(String name, Optional<String> node, Origin origin, List<String> missingControllers)
      implements CibQuestion<Reasons> {
    @Override
    public Class<Reasons> result() {
      return Reasons.class;
    }

    @Override
    public Reasons answer(CibView view) throws AdminException {
      Element cib = view.whole();
      return new PlanFilter(view.visibility())
          .reasons(
              Forecast.explained(cib, SavedCib.now(cib), origin),
              Progress.of(cib, origin, missingControllers),
              name,
              node);
    }
  }

  /** The plan, with a {@code <change>} that the user may make, or without one. */
  record Plan(Optional<Element> change, Origin origin) implements CibQuestion<PlanPreview> {
    @Override
    public Class<PlanPreview> result() {
      return PlanPreview.class;
    }

    @Override
    public PlanPreview answer(CibView view) throws AdminException {
      Element cib = view.whole();
      if (change.isEmpty()) {
        return new PlanFilter(view.visibility())
            .preview(PlanPreview.of(Forecast.plan(cib, SavedCib.now(cib), origin)));
      }
      CibView after = view.changed(change.get());
      return new PlanFilter(view.visibility().plus(after.visibility()))
          .preview(PlanPreview.of(cib, after.whole(), SavedCib.now(cib), origin));
    }
  }

  /** The same plan for a picture. */
  record Sketched(Optional<Element> change) implements CibQuestion<PlanPicture.Sketch> {
    @Override
    public Class<PlanPicture.Sketch> result() {
      return PlanPicture.Sketch.class;
    }

    @Override
    public PlanPicture.Sketch answer(CibView view) throws AdminException {
      CibView after = change.isEmpty() ? view : view.changed(change.get());
      return PlanPicture.sketch(
          Forecast.plan(after.whole(), SavedCib.now(view.whole()), Origin.LIVE),
          view.visibility().plus(after.visibility()));
    }
  }

  /** The resources with their nodes and constraints. */
  record Graph() implements CibQuestion<ResourceGraph> {
    @Override
    public Class<ResourceGraph> result() {
      return ResourceGraph.class;
    }

    @Override
    public ResourceGraph answer(CibView view) {
      long now = SavedCib.now(view.whole());
      return new StatusFilter(view.visibility()).graph(view.whole(), now);
    }
  }

  /** The CIB from which Pacemaker's display of the status is drawn. */
  record Displayed() implements CibQuestion<DisplayedPart> {
    @Override
    public Class<DisplayedPart> result() {
      return DisplayedPart.class;
    }

    @Override
    public DisplayedPart answer(CibView view) {
      return DisplayedPart.of(view);
    }
  }

  /** The result of {@code systole simulate}. */
  record Simulated(Request request) implements CibQuestion<SimulationResult> {
    @Override
    public Class<SimulationResult> result() {
      return SimulationResult.class;
    }

    @Override
    public SimulationResult answer(CibView view) throws AdminException {
      return FilteredSimulation.run(view, request);
    }
  }

  /** How much of the CIB the user may read. */
  record Extent() implements CibQuestion<Visibility.Extent> {
    @Override
    public Class<Visibility.Extent> result() {
      return Visibility.Extent.class;
    }

    @Override
    public Visibility.Extent answer(CibView view) {
      return view.visibility().extent();
    }
  }

  /** The course of an action's steps. */
  record Steps(List<Prediction.Stage> stages, long nowEpochSeconds)
      implements CibQuestion<PlanPreview> {
    @Override
    public Class<PlanPreview> result() {
      return PlanPreview.class;
    }

    @Override
    public PlanPreview answer(CibView view) throws AdminException {
      return Prediction.plan(view, stages, nowEpochSeconds);
    }
  }

  /** The agents' objections to the new values of a {@code <change>}. */
  record Validated(Element change, long nowEpochSeconds) implements CibQuestion<Objections> {
    @Override
    public Class<Objections> result() {
      return Objections.class;
    }

    @Override
    public Objections answer(CibView view) throws AdminException {
      return answer(view, CibQuestions.Controller.NONE);
    }

    @Override
    public Objections answer(CibView view, CibQuestions.Controller controller)
        throws AdminException {
      return Objections.to(change, view, nowEpochSeconds, controller);
    }
  }

  /** The errors of {@code verify} that a {@code <change>} adds. */
  record NewErrors(Element change) implements CibQuestion<Verification.Errors> {
    @Override
    public Class<Verification.Errors> result() {
      return Verification.Errors.class;
    }

    @Override
    public Verification.Errors answer(CibView view) throws AdminException {
      return Verification.newErrors(view, view.changed(change));
    }
  }

  /**
   * Whether the cluster has work left, for some primitives or for any. The hidden members of their
   * groups count too.
   */
  record WorkLeft(Optional<Set<String>> primitives) implements CibQuestion<WaitForIdle.Work> {
    @Override
    public Class<WaitForIdle.Work> result() {
      return WaitForIdle.Work.class;
    }

    @Override
    public WaitForIdle.Work answer(CibView view) {
      return WaitForIdle.work(
          view.whole(),
          primitives
              .filter(ids -> !ids.isEmpty() && ids.stream().allMatch(view.visibility()::shows))
              .map(ids -> Sets.union(ids, HiddenParts.membersBeside(view, ids))));
    }
  }

  /** The state of the services that an action concerns. */
  record Reached(Expectation expectation) implements CibQuestion<Outcome> {
    @Override
    public Class<Outcome> result() {
      return Outcome.class;
    }

    @Override
    public Outcome answer(CibView view) {
      return Outcome.of(Services.present(view.whole()), expectation, view.visibility());
    }
  }

  /** The consequences for the services if a node is drained. */
  record Drained(String node) implements CibQuestion<Drain.Outlook> {
    @Override
    public Class<Drain.Outlook> result() {
      return Drain.Outlook.class;
    }

    @Override
    public Drain.Outlook answer(CibView view) throws AdminException {
      return Drain.ofServices(view, node);
    }
  }

  /** The nodes between which a promoted role would move. */
  record Switch(String resource, Optional<String> node) implements CibQuestion<SwitchoverRoute> {

    @Override
    public Class<SwitchoverRoute> result() {
      return SwitchoverRoute.class;
    }

    @Override
    public SwitchoverRoute answer(CibView view) throws AdminException {
      return SwitchoverRoute.find(view, resource, node);
    }
  }
}

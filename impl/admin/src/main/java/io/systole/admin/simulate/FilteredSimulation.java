package io.systole.admin.simulate;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.plan.PlanFilter;
import io.systole.admin.plan.Step;
import io.systole.admin.status.StatusFilter;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibWithAclUser;
import io.systole.admin.view.UserVisibleCib;
import io.systole.scheduler.display.StatusText;
import io.systole.scheduler.display.TextListWriter;
import io.systole.scheduler.simulate.Change;
import io.systole.scheduler.simulate.InjectedOperation;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.simulate.Simulation;
import io.systole.scheduler.simulate.SimulationException;
import io.systole.scheduler.simulate.SimulationRequest;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a simulation for a user with access lists. It simulates on the whole CIB, and then removes
 * from the result everything that the user may not read.
 */
public final class FilteredSimulation {

  private FilteredSimulation() {}

  public static SimulationResult run(CibWithAclUser view, SimulationRequest request)
      throws AdminException {
    requireReadable(view.visibility(), request);
    Simulation.Outcome outcome = Simulation.run(view.whole(), request);
    SimulationResult whole = SimulationResult.of(outcome);
    StatusFilter filter = new StatusFilter(view.visibility());
    ImmutableList<Step> steps = new PlanFilter(view.visibility()).steps(whole.steps());
    TextListWriter out = new TextListWriter();
    status(out, "Current cluster status", view, request);
    if (outcome.plan() != null) {
      out.blank();
      out.begin("Transition Summary");
      List<Change> changes = steps.stream().map(Step::change).toList();
      Change.Widths widths = Change.Widths.of(changes);
      changes.forEach(change -> out.item(change.text(widths)));
      out.end();
    }
    Element output = outcome.output();
    if (output != null) {
      out.blank();
      status(out, "Revised Cluster Status", view.on(output), request);
    }
    return new SimulationResult(
        whole.end(),
        filter.status(whole.before()),
        steps,
        whole.after().map(filter::status),
        whole.complaints().stream().map(view.visibility()::text).collect(toImmutableList()),
        request.quiet() ? "" : out.toString());
  }

  private static void status(
      TextListWriter out, String title, CibWithAclUser view, SimulationRequest request) {
    new StatusText(Services.present(UserVisibleCib.of(view).cib()), out, true)
        .write(title, request.extras());
  }

  /** Refuses a name that the user may not read, with the same error as for an unknown name. */
  private static void requireReadable(AclVisibility visibility, SimulationRequest request)
      throws AdminException {
    if (visibility.showsCluster()) {
      return;
    }
    List<String> names = new ArrayList<>();
    request.injections().nodes().forEach(change -> names.add(change.node()));
    request.injections().tickets().forEach(change -> names.add(change.ticket()));
    List<InjectedOperation> operations = new ArrayList<>(request.failures());
    for (String result : request.injections().results()) {
      try {
        operations.add(InjectedOperation.parse(result));
      } catch (SimulationException e) {
        throw AdminException.usage(String.valueOf(e.getMessage()), e.remedy());
      }
    }
    operations.forEach(
        one -> names.addAll(List.of(ActivePrimitives.configuredId(one.resource()), one.node())));
    Set<String> readable =
        visibility
            .seen()
            .descendants()
            .flatMap(one ->
                Stream.of("id", "uname", "ticket").flatMap(key -> one.attribute(key).stream()))
            .filter(visibility::shows)
            .collect(toImmutableSet());
    for (String name : names) {
      if (!readable.contains(name)) {
        throw AdminException.noSuch("node, resource or ticket", name, List.of());
      }
    }
  }
}

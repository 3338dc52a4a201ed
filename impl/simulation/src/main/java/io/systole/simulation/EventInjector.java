package io.systole.simulation;

import io.systole.cib.CibChange;
import io.systole.cib.CibEdit;
import io.systole.cluster.inprocess.InProcessEngine;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Lets events happen to a recorded cluster, and undoes those that last. */
final class EventInjector {

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final RecordedCluster cluster;
  private final Recorder recorder;
  private final Simulation run;
  private final Layout layout;
  private final LayoutCib cib;

  /** One edit is under way at a time, so they take effect in this order. */
  private final Deque<Edit> edits = new ArrayDeque<>();

  private boolean inMaintenance;
  private int attempts;

  private record Edit(List<CibEdit> parts, Runnable sent, Runnable acknowledged) {}

  EventInjector(RecordedCluster cluster) {
    this.cluster = cluster;
    this.recorder = cluster.recorder();
    this.run = cluster.run();
    this.layout = cluster.layout();
    this.cib = new LayoutCib(layout);
  }

  void inject(Event event) {
    String subject = event.subject();
    recorder.note("EVENT " + event);
    switch (event.type()) {
      case NONE, FAIL -> {}
      case JOIN -> join(run.node(subject));
      case LEAVE -> leave(run.node(subject));
      case LOSE -> lose(subject);
      case QUORUM ->
          layout.nodes().stream().filter(node -> !node.equals(subject)).forEach(this::lose);
      case KILL_CONTROLLER -> kill(subject, Role.CONTROLLER);
      case KILL_EXECUTOR -> kill(subject, Role.EXECUTOR);
      case KILL_CIB -> kill(subject, Role.CIB);
      case KILL_SCHEDULER -> kill(subject, Role.SCHEDULER);
      case REFRESH -> refresh(layout.service(subject));
      case ATTRIBUTE ->
          submit(new Edit(List.of(LayoutCib.attribute(recorder.now())), () -> {}, () -> {}));
      case PARAMETER -> change(layout.service(subject), LayoutCib.NOT_RELOADABLE);
      case RELOAD -> change(layout.service(subject), LayoutCib.RELOADABLE);
      case MOVE -> move(layout.lead(), "eq", subject);
      case MAINTENANCE -> maintenance(true);
      case REVOKE -> toggle(Kind.REVOKED, true, LayoutCib.ticket(false));
      case DELETE -> delete(layout.service(subject));
      case REFRESH_DELETE -> {
        refresh(layout.service(subject));
        delete(layout.service(subject));
      }
      case BREAK -> breakDown(subject);
    }
  }

  /** Brings all machines back, ends maintenance mode and grants the ticket. */
  void mend() {
    run.nodes().values().forEach(this::join);
    run.machines().forEach(run.power()::restore);
    if (inMaintenance) {
      maintenance(false);
    }
    grant();
  }

  void grant() {
    toggle(Kind.REVOKED, false, LayoutCib.ticket(true));
  }

  /** See {@link LayoutCib#move}. A crowd moves with its lead. */
  void move(Service service, String comparison, String node) {
    List<Service> moved =
        layout.subject() == Layout.Subject.CROWD && service.equals(layout.lead())
            ? layout.services().stream().filter(one -> one.id().startsWith(Layout.APP)).toList()
            : List.of(service);
    recorder.note(
        service.id() + " is wanted " + (comparison.equals("eq") ? "on " : "away from ") + node);
    edit(Kind.EDIT, moved, moved.stream().map(one -> cib.move(one, comparison, node)).toList());
  }

  void kill(String node, Role role) {
    if (run.node(node).isUp()) {
      recorder.happened(
          role == Role.EXECUTOR ? Kind.EXECUTOR_RESTART : Kind.DAEMON_RESTART,
          node,
          Span.at(recorder.now()));
      run.node(node).kill(role);
    }
  }

  private void join(SimNode node) {
    if (node.isUp() && node.hasLeft()) {
      recorder.set(Kind.AWAY, node.name().value(), false);
      node.startManager();
      cluster.countMembers();
    }
  }

  private void leave(SimNode node) {
    if (node.isUp()) {
      recorder.set(Kind.AWAY, node.name().value(), true);
      node.stopInOrder();
    }
  }

  /** The machine stays off until it is fenced or mended. */
  private void lose(String name) {
    Computer machine = cluster.machine(name);
    if (machine.isUp()) {
      machine.crash();
      run.cluster().world().crashed(machine.name());
    }
  }

  /** Of a clone the promoted instance breaks, or else the first one. */
  private void breakDown(String resource) {
    World world = run.cluster().world();
    Stream.of(Service.promoted(resource), resource)
        .flatMap(name -> world.runningOn(name).stream())
        .findFirst()
        .ifPresent(node -> {
          recorder.happened(Kind.FAILURE, resource, Span.at(recorder.now()));
          world.runs(node, resource, false);
          world.runs(node, Service.promoted(resource), false);
        });
  }

  /** Without probes no cluster could find the resource again, so its history is left alone. */
  private void refresh(Service service) {
    if (!service.is(Service.Trait.UNPROBED)) {
      edit(Kind.CLEANUP, List.of(service), List.of(LayoutCib.refresh(service)));
    }
  }

  private void change(Service service, String parameter) {
    edit(
        Kind.EDIT,
        List.of(service),
        List.of(LayoutCib.parameter(service, parameter, recorder.now())));
  }

  private void delete(Service service) {
    List<Service> gone =
        layout.services().stream().filter(one -> cib.top(one).equals(cib.top(service))).toList();
    submit(
        new Edit(
            List.of(cib.deletion(service)),
            () -> set(Kind.EDIT, gone, true),
            () -> {
              set(Kind.EDIT, gone, false);
              set(Kind.DELETED, gone, true);
            }));
  }

  private void maintenance(boolean on) {
    inMaintenance = on;
    toggle(
        Kind.MAINTENANCE, on, ConfigurationClient.option("maintenance-mode", Boolean.toString(on)));
  }

  /** The state counts only while it is certain. */
  private void toggle(Kind state, boolean on, CibEdit edit) {
    submit(
        new Edit(
            List.of(edit),
            () -> {
              recorder.set(Kind.EDIT, "", true);
              recorder.set(state, "", false);
            },
            () -> {
              recorder.set(Kind.EDIT, "", false);
              recorder.set(state, "", on);
            }));
  }

  private void edit(Kind kind, List<Service> services, List<CibEdit> parts) {
    submit(new Edit(parts, () -> set(kind, services, true), () -> set(kind, services, false)));
  }

  private void set(Kind kind, List<Service> services, boolean holds) {
    services.forEach(service -> recorder.set(kind, service.id(), holds));
  }

  private void submit(Edit edit) {
    edits.add(edit);
    if (edits.size() == 1) {
      send(edit);
    }
  }

  /** Tries one node after another until the edit is acknowledged. */
  private void send(Edit edit) {
    edit.sent().run();
    List<SimNode> members = cluster.members();
    if (members.isEmpty()) {
      run.time().after(RETRY, () -> send(edit));
      return;
    }
    SimNode node = members.get(attempts++ % members.size());
    CompletableFuture<Element> answer =
        run.chaos().client().send(node, CibChange.of(edit.parts().toArray(CibEdit[]::new)));
    cancelAtCrash(node.init(), answer);
    var _ =
        answer.whenComplete((_, failure) -> {
          if (failure == null) {
            edits.remove().acknowledged().run();
            Optional.ofNullable(edits.peek()).ifPresent(this::send);
          } else {
            run.cluster().story().told("an edit is refused: " + failure.getMessage());
            run.time().after(RETRY, () -> send(edit));
          }
        });
  }

  private void cancelAtCrash(InProcessEngine init, CompletableFuture<Element> answer) {
    if (!init.isAlive()) {
      answer.cancel(false);
    } else if (!answer.isDone()) {
      run.time().after(RETRY, () -> cancelAtCrash(init, answer));
    }
  }

  /** Ends the run if an edit was never taken, since its event then had no effect. */
  void checkAllTaken() {
    if (!edits.isEmpty()) {
      throw new BrokenPromise(
          Promise.FAULTS_TAKE_EFFECT, "no node takes " + edits.element().parts());
    }
  }
}

package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.tag;

import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.admin.pictures.Tone;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.FailingFencing;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.admin.status.HealthReport;
import io.systole.admin.status.ServiceStates.Service;
import io.systole.admin.status.ServiceStates.State;
import io.systole.scheduler.health.HealthState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The things that need a person, the most urgent first, each with the action that helps. */
final class Problems {
  /**
   * One problem.
   *
   * @param word names its kind
   */
  record Problem(Tone tone, String word, String sentence, Optional<Instant> since, Html buttons) {
    Problem(Tone tone, String word, String sentence, Html buttons) {
      this(tone, word, sentence, Optional.empty(), buttons);
    }
  }

  /** The word of the highest alarm. */
  static final String TOO_MANY = "too many";

  private final Situation now;
  private final List<Problem> found = new ArrayList<>();

  private Problems(Situation now) {
    this.now = now;
  }

  static List<Problem> of(Visit visit) {
    Situation now = visit.now();
    Problems problems = new Problems(now);
    problems.cluster();
    problems.health(now.report().health());
    if (visit.isLive() && now.hasStatus()) {
      problems.fencer(visit.session());
    }
    now.states().services().forEach(problems::service);
    now.status().nodes().values().forEach(problems::node);
    return problems.found.stream()
        .sorted(
            Comparator.comparing((Problem one) -> one.tone() != Tone.DOWN)
                .thenComparing(one -> !one.word().equals(TOO_MANY)))
        .toList();
  }

  static Html card(List<Problem> problems) {
    if (problems.isEmpty()) {
      return Html.NONE;
    }
    return Parts.cardWith(
        "Needs attention",
        tag("span.quiet", problems.size()),
        Parts.list("ul.rows.problems", causesFirst(problems), Problems::item));
  }

  /** A lost node must not be folded away behind the services that it took along. */
  private static List<Problem> causesFirst(List<Problem> problems) {
    return problems.stream()
        .sorted(
            Comparator.comparing((Problem one) -> one.tone() != Tone.DOWN)
                .thenComparing(one -> List.of("down", "degraded").contains(one.word())))
        .toList();
  }

  private static Html item(Problem problem) {
    return tag(
        "li." + problem.tone().styleClass(),
        tag(
            "div",
            Parts.state(problem.tone(), problem.word()),
            problem.sentence(),
            problem.since().map(time -> tag("span.quiet", " ", Parts.time(time)))),
        tag("div.buttons", problem.buttons()));
  }

  private void cluster() {
    if (now.hasStatus() && now.quorum().equals(Optional.of(false))) {
      found.add(
          new Problem(
              Tone.DOWN,
              "no quorum",
              "This part of the cluster has no quorum. Other nodes may have another view.",
              Html.NONE));
    }
    if (now.status().maintenanceMode()) {
      found.add(
          new Problem(
              Tone.WARNING,
              "maintenance",
              "The cluster is in maintenance. It recovers no service.",
              Parts.button(Links.clusterMaintenance(false), "End maintenance")));
    }
    List<String> changes = now.report().changes().sentences();
    if (!changes.isEmpty()) {
      found.add(new Problem(Tone.WARNING, "changes", String.join(" ", changes), Html.NONE));
    }
    now.report()
        .pendingRevert()
        .ifPresent(revert ->
            found.add(
                new Problem(
                    Tone.WARNING,
                    "on trial",
                    "The cluster undoes the last change unless these run at the deadline: "
                        + Parts.names(revert.services())
                        + ".",
                    Optional.of(revert.deadline()),
                    Html.NONE)));
    for (FenceDeviceTest test : now.status().deviceTests()) {
      test.failure()
          .ifPresent(failure ->
              found.add(
                  new Problem(
                      Tone.WARNING,
                      "fencing",
                      test.device() + " did not answer the test of " + failure.node() + ".",
                      Optional.of(Instant.ofEpochSecond(failure.seconds())),
                      Parts.button(Links.service(test.device()), "Show device"))));
    }
  }

  private void health(HealthReport health) {
    if (health.lacksFenceDevice()) {
      found.add(new Problem(Tone.WARNING, "fencing", HealthReport.NO_FENCE_DEVICE, Html.NONE));
    }
    for (HealthReport.UnhealthyNode one : health.unhealthyNodes()) {
      found.add(
          new Problem(
              Tone.WARNING,
              "health",
              one.sentence() + ".",
              Parts.button(Links.node(one.node()), "Show node")));
    }
    health.primitives().stream()
        .filter(one ->
            one.state() == HealthState.UNWANTED && now.states().around(one.service()).isEmpty())
        .forEach(one ->
            found.add(new Problem(Tone.WARNING, "deleted", one.sentence() + ".", Html.NONE)));
  }

  private void fencer(Session session) {
    DaemonStatus daemons;
    try {
      daemons = now.daemons(session);
    } catch (AdminException e) {
      if (e.kind() != AdminException.Kind.NOT_ALLOWED) {
        found.add(
            new Problem(Tone.WARNING, "no answer", Parts.sentence(e.getMessage()), Html.NONE));
      }
      return;
    }
    for (FailingFencing failing : daemons.failingFencings()) {
      found.add(
          new Problem(
              Tone.DOWN,
              "fencing",
              failing.node()
                  + " cannot be fenced: "
                  + Parts.sentence(now.redacted(failing.lastReason())),
              Parts.button(Links.node(failing.node()), "Show node")));
    }
    for (DaemonStatus.WatchdogRefusal refusal : daemons.watchdogRefusals()) {
      found.add(
          new Problem(
              Tone.WARNING,
              "watchdog",
              refusal.targets() + ": " + Parts.sentence(refusal.reason()) + " " + refusal.remedy(),
              Html.NONE));
    }
  }

  private void service(Service service) {
    Optional<ClusterStatus.Failure> failure = now.failures(service.id()).stream().findFirst();
    Html why = Parts.button(Links.service(service.id()), "Why?");
    Html buttons =
        all(
            why,
            failure.map(
                one -> Parts.button(Links.onResource("cleanup", one.resource()), "Clean up")));
    Optional<Instant> since = failure.flatMap(ClusterStatus.Failure::time);
    Optional<String> cause =
        failure.map(one ->
            (one.resource().equals(service.id()) ? "its " : one.resource() + "'s ")
                + now.redacted(Words.failure(one)));
    String deviation = Words.deviation(service).orElse(service.id() + " is not as wanted") + ".";
    if (service.state() == State.TOO_MANY) {
      found.add(
          new Problem(
              service.fenceDevice() ? Tone.WARNING : Tone.DOWN,
              TOO_MANY,
              deviation,
              since,
              buttons));
    } else if (service.state() == State.DOWN) {
      found.add(
          new Problem(
              service.fenceDevice() ? Tone.WARNING : Tone.DOWN,
              "down",
              service.id()
                  + " is down"
                  + cause
                      .or(() -> now.absence(service))
                      .or(() ->
                          Words.deviation(service).filter(_ -> !service.kind().equals("primitive")))
                      .map(text -> ": " + text)
                      .orElse("")
                  + ".",
              since,
              buttons));
    } else if (cause.isPresent()) {
      found.add(
          new Problem(
              Tone.WARNING,
              "failure",
              service.id()
                  + (service.state() == State.DEGRADED ? " is degraded: " : ": ")
                  + cause.get()
                  + ".",
              since,
              buttons));
    } else if (service.state() == State.NO_TICKET || service.state() == State.DEGRADED) {
      found.add(new Problem(Tone.WARNING, Words.of(service.state()), deviation, why));
    } else if (service.state() == State.UNMANAGED && !now.status().maintenanceMode()) {
      found.add(
          new Problem(
              Tone.WARNING,
              "unmanaged",
              "The cluster does not recover " + service.id() + ".",
              why));
    }
    now.unfitReplicas(service)
        .ifPresent(reason ->
            found.add(
                new Problem(
                    Tone.WARNING,
                    "no failover",
                    "No replica of " + service.id() + " can be promoted now: " + reason + ".",
                    why)));
  }

  private void node(ClusterStatus.Node node) {
    String name = node.name();
    Html show = Parts.button(Links.node(name), "Show node");
    Optional<Problem> problem =
        switch (node.condition()) {
          case UNCLEAN ->
              Optional.of(
                  new Problem(
                      Tone.DOWN,
                      "unclean",
                      name + " must be fenced before its services can start elsewhere.",
                      show));
          case UNKNOWN -> Optional.empty();
          case OFFLINE ->
              Optional.of(new Problem(Tone.WARNING, "offline", name + " is offline.", show))
                  .filter(_ -> now.hasStatus());
          case STANDBY ->
              Optional.of(
                  new Problem(
                      Tone.WARNING,
                      "standby",
                      name
                          + (node.heldBack().isPresent()
                              ? " is held back after repeated fencing."
                              : standby(name)),
                      Parts.button(Links.onNode("unstandby", name), "End standby")));
          case MAINTENANCE ->
              Optional.of(
                      new Problem(Tone.WARNING, "maintenance", name + " is in maintenance.", show))
                  .filter(_ -> !now.status().maintenanceMode());
          case ONLINE, PENDING ->
              node.fault()
                  .map(fault ->
                      new Problem(
                          Tone.WARNING, "sick", name + " is sick: " + Parts.sentence(fault), show));
        };
    problem.or(() -> leaving(node, show)).ifPresent(found::add);
  }

  private Optional<Problem> leaving(ClusterStatus.Node node, Html show) {
    return Optional.ofNullable(now.cluster().node(node.name()))
        .filter(known -> node.online() && known.shutdown())
        .map(_ -> new Problem(Tone.WARNING, "leaving", node.name() + " is being shut down.", show));
  }

  private String standby(String node) {
    List<String> active = now.states().activeOn(node);
    return " is in standby"
        + (!active.isEmpty()
            ? ", but still runs " + Parts.names(active) + "."
            : now.isPartial() ? "." : " and runs no service.");
  }
}

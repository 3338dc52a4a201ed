package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.base.Ascii;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.plan.Step;
import io.systole.admin.progress.Progress;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ServiceStates.Activity;
import io.systole.admin.status.ServiceStates.Service;
import io.systole.admin.status.ServiceStates.State;
import io.systole.admin.view.AclVisibility;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The label and the colour of each state, the same on all pages. */
final class StateLabels {
  private StateLabels() {}

  static String of(Enum<?> state) {
    return Ascii.toLowerCase(state.name()).replace('_', ' ');
  }

  static StateColor tone(State state) {
    return switch (state) {
      case TOO_MANY, DOWN, STARTING -> StateColor.DOWN;
      case CHANGING -> StateColor.CHANGING;
      case NO_TICKET, DEGRADED, UNMANAGED -> StateColor.WARNING;
      case STOPPED, PARTLY_STOPPED, UNKNOWN -> StateColor.NEUTRAL;
      case RUNNING -> StateColor.GOOD;
    };
  }

  static StateColor tone(HealthState state) {
    return switch (state) {
      case TOO_MANY, DOWN -> StateColor.DOWN;
      case NO_TICKET, TOO_FEW, UNWANTED -> StateColor.WARNING;
      case STOPPED, UNKNOWN -> StateColor.NEUTRAL;
      case HEALTHY -> StateColor.GOOD;
    };
  }

  static StateColor tone(Activity activity) {
    return switch (activity) {
      case TOO_MANY, LOST, FAILED -> StateColor.DOWN;
      case IN_PART -> StateColor.WARNING;
      case STOPPING, STARTING, MIGRATING, DEMOTING, PROMOTING, PLANNED -> StateColor.CHANGING;
      case PROMOTED, UNPROMOTED, STARTED -> StateColor.GOOD;
    };
  }

  static StateColor tone(ClusterStatus.Node node) {
    return switch (node.condition()) {
      case ONLINE -> node.fault().isPresent() ? StateColor.WARNING : StateColor.GOOD;
      case STANDBY, MAINTENANCE -> StateColor.WARNING;
      case PENDING -> StateColor.CHANGING;
      case UNCLEAN -> StateColor.DOWN;
      case OFFLINE, UNKNOWN -> StateColor.NEUTRAL;
    };
  }

  static String condition(ClusterStatus.Node node) {
    if (node.condition() == ClusterStatus.Condition.UNCLEAN) {
      return node.online() ? "to be fenced" : "lost, not yet fenced";
    }
    return of(node.condition()) + (node.fault().isPresent() ? ", sick" : "");
  }

  static String noService(ClusterStatus.Node node, boolean partial) {
    if (node.condition() == ClusterStatus.Condition.UNCLEAN) {
      return "Services may run here until it is fenced.";
    }
    return partial ? "None of your services runs here." : "No service runs here.";
  }

  /** The working and the wanted instances of a service's primitives, such as "2 of 3". */
  static String count(Service service) {
    List<InstanceHealth> counted = counted(service);
    return counted.stream().mapToInt(InstanceHealth::working).sum()
        + " of "
        + counted.stream().mapToInt(one -> one.wanted() > 0 ? one.wanted() : one.limit()).sum();
  }

  /** The primitives to count. For a bundle: its inner resource if any, or else its containers. */
  private static List<InstanceHealth> counted(Service service) {
    if (!service.kind().equals("bundle")) {
      return service.primitives();
    }
    List<InstanceHealth> content =
        service.primitives().stream()
            .filter(one -> !isMadeBy(service, one.resource(), "((docker|podman|rkt)-)?\\d+|ip-.*"))
            .toList();
    return content.isEmpty()
        ? service.primitives().stream()
            .filter(one -> isMadeBy(service, one.resource(), "(docker|podman|rkt)-\\d+"))
            .toList()
        : content;
  }

  /** Whether {@code name} is a name that a bundle generates, such as {@code web-podman-0}. */
  private static boolean isMadeBy(Service service, String name, String ending) {
    return service.kind().equals("bundle")
        && name.matches(Pattern.quote(service.id()) + "-(" + ending + ")");
  }

  /** Describes the most urgent way in which the service differs from its wanted state. */
  static Optional<String> deviation(Service service) {
    return service.deviations().stream().findFirst().map(InstanceHealth::sentence);
  }

  static Html state(Service service) {
    return tag(
        "a.state." + tone(service.state()).styleClass(),
        attr("href", Links.service(service.id())),
        service.state() == State.STARTING ? "down, starting" : of(service.state()));
  }

  /**
   * The nodes on which a service is active, with primaries marked. Omits a bundle's guest nodes.
   */
  static String where(Service service) {
    return Widgets.names(
        service.places().entrySet().stream()
            .filter(
                place -> place.getValue() != Activity.PLANNED && place.getValue() != Activity.LOST)
            .filter(place -> !isMadeBy(service, place.getKey(), "\\d+"))
            .sorted(Map.Entry.comparingByValue())
            .map(place ->
                place.getKey() + (place.getValue() == Activity.PROMOTED ? " (promoted)" : ""))
            .toList());
  }

  static StateColor tone(Step step) {
    return (step.kind() == Step.Kind.FENCE && !step.unfences()) || step.blocked()
        ? StateColor.DOWN
        : step.interrupts() ? StateColor.WARNING : StateColor.NEUTRAL;
  }

  /** A step as a sentence, such as "Move web from node1 to node2". */
  static String step(Step step) {
    return step.kind() != Step.Kind.FENCE && step.resource().equals(AclVisibility.HIDDEN)
        ? step.kind().verb() + " a service that you may not see"
        : step.sentence();
  }

  static Html progress(Progress progress) {
    List<String> sentences = progress.sentences();
    return when(
        !sentences.isEmpty(),
        Widgets.card("Under way", Widgets.rows(sentences, "", line -> tag("p", line))));
  }

  static Html steps(List<Step> steps, String ifNone) {
    return Widgets.rows(
        steps,
        ifNone,
        step ->
            all(
                tag(
                    "div",
                    step(step),
                    when(
                        !step.reason().isEmpty(),
                        tag(
                            "span.quiet",
                            step.kind() == Step.Kind.FENCE ? ": " : " because ",
                            step.reason()))),
                when(step.interrupts(), Widgets.state(StateColor.WARNING, "interrupts"))));
  }
}

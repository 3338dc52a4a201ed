package io.systole.setup.takeover;

import com.google.common.collect.Sets;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.verify.Verdict;
import io.systole.cib.Finding;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.NvPair;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.cib.values.TimeZones;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.PlanDifference;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the obstacles in a CIB to switching a cluster from Pacemaker to Systole, or back. */
public final class TakeoverChecks {
  private TakeoverChecks() {}

  /** Lists the reasons in the CIB why a takeover must not begin. */
  public static List<String> obstacles(Element cib, PacemakerOrSystole to) {
    ClusterState cluster = Services.present(cib);
    List<String> found = new ArrayList<>();
    for (Node node : cluster.nodes()) {
      if (node.unclean() || node.pending() || (node.isMember() && !node.online())) {
        found.add(node.name() + " is not online; start it or remove it");
      }
    }
    RunningOperation.in(cib, cluster).stream()
        .filter(one -> one.activity().changesRole())
        .forEach(one -> found.add(one.sentence() + "; wait for its end"));
    for (Resource resource : Services.present(thawed(cib)).resources()) {
      if (resource.isConnection()
          && !resource.status().running().isEmpty()
          && !resource.status().managed()) {
        found.add("the connection to " + resource.id() + " is not managed, so it would stay down");
      }
    }
    if (to == PacemakerOrSystole.PACEMAKER && cluster.options().is(ClusterOption.HAVE_WATCHDOG)) {
      found.add("the cluster uses Systole's watchdog, which nobody would feed for Pacemaker");
    }
    if (sets(cib)
            .flatMap(set -> set.children(NvPair.TAG).stream())
            .filter(TakeoverChecks::isMaintenance)
            .count()
        > 1) {
      found.add("maintenance-mode is set in several places; leave one");
    }
    cluster.resources().stream()
        .filter(Resource::isPrimitive)
        .forEach(
            resource -> obstacle(resource).ifPresent(why -> found.add(resource.id() + " " + why)));
    if (to == PacemakerOrSystole.SYSTOLE) {
      Verdict.of("", cib, false).findings().stream()
          .filter(Finding::isError)
          .forEach(finding -> found.add(finding.toString()));
    }
    return found;
  }

  /** A warning if Systole, unlike Pacemaker, would delay CIB changes until a lost node is off. */
  public static Optional<String> noteOnChanges(Element cib) {
    var options = Services.present(cib).options();
    return options.fencing() && !options.is(ClusterOption.CHANGES_BEFORE_FENCING)
        ? Optional.of(
            "when half of the nodes or more are lost, changes of the configuration and the"
                + " writes of agents wait for the fencing; with "
                + ClusterOption.CHANGES_BEFORE_FENCING.word()
                + "=true they are taken at once, as under Pacemaker")
        : Optional.empty();
  }

  /** Returns the changes that the scheduler would make without maintenance. */
  public static List<String> plan(Element cib) {
    return changes(thawed(cib));
  }

  /** Lists the side effects on other resources if the remote nodes were connected now. */
  static List<String> planOfConnecting(Element cib) {
    return changes(RemoteNodeHandover.connecting(cib));
  }

  static Element thawed(Element cib) {
    return withOptions(cib, pair -> isMaintenance(pair) ? pair.with("value", "false") : pair);
  }

  private static List<String> changes(Element cib) {
    return PlanDifference.lines(
            Plan.of(InMemoryCibUpgrade.of(cib), Instant.now().getEpochSecond(), Origin.LIVE),
            TakeoverChecks::outlastsTheManager)
        .stream()
        .filter(line -> !line.contains("blocked") && !line.startsWith("Fence (on)"))
        .map(line -> "the scheduler would: " + line)
        .toList();
  }

  /** Lists the resources whose nodes differ between two CIBs, and the changes that are planned. */
  static List<String> differences(Element before, Element after) {
    List<String> found = new ArrayList<>(plan(after));
    Sets.difference(places(before), places(after))
        .forEach(place -> found.add("no longer found: " + place));
    Sets.difference(places(after), places(before))
        .forEach(place -> found.add("newly found: " + place));
    return found;
  }

  static Element withOptions(Element element, UnaryOperator<Element> change) {
    return switch (element.name()) {
      case "cib", "configuration", "crm_config", "cluster_property_set" ->
          element.withChildren(
              element.children().stream().map(child -> withOptions(child, change)).toList());
      case "nvpair" -> change.apply(element);
      default -> element;
    };
  }

  /** Sets the CIB's time zone, if unset, to the machine's zone, which Pacemaker uses for rules. */
  static Element withTimeZone(Element cib, ZoneId machine) {
    String option = ClusterOption.TIME_ZONE.word();
    if (TimeZones.isUtc(machine)
        || sets(cib).anyMatch(set -> NvPair.named(set, option).isPresent())) {
      return cib;
    }
    Element pair = NvPair.of("systole-" + option, option, machine.getId());
    return withSet(cib, Element.of("cluster_property_set", "id", "systole-options").plus(pair));
  }

  private static Element withSet(Element element, Element set) {
    return switch (element.name()) {
      case "cib", "configuration" ->
          element.withChildren(element.children().stream().map(it -> withSet(it, set)).toList());
      case "crm_config" -> element.plus(set);
      default -> element;
    };
  }

  private static Optional<String> obstacle(Resource resource) {
    if (!resource.standard().matches("ocf|stonith|systemd|lsb|service")) {
      return Optional.of("has the class " + resource.standard() + ", which Systole cannot run");
    }
    return resource.orphan() && !resource.status().running().isEmpty()
        ? Optional.of("runs and is not configured; stop it first")
        : Optional.empty();
  }

  /** Whether a resource keeps running in a takeover. Fence devices and connections restart. */
  private static boolean outlastsTheManager(Resource resource) {
    return !resource.isFenceDevice() && !resource.isConnection();
  }

  private static Set<String> places(Element cib) {
    return Services.present(cib).resources().stream()
        .filter(resource -> resource.isPrimitive() && outlastsTheManager(resource))
        .flatMap(resource ->
            resource.status().running().stream()
                .map(node ->
                    resource.configId()
                        + (resource.status().role() == Role.PROMOTED ? " promoted on " : " on ")
                        + node.name()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<Element> sets(Element cib) {
    return cib.at("configuration", "crm_config").stream()
        .flatMap(options -> options.children().stream());
  }

  private static boolean isMaintenance(Element pair) {
    return pair.attribute("name", "").equals(ClusterOption.MAINTENANCE_MODE.word());
  }
}

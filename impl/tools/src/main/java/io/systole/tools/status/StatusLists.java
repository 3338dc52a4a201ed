package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.FenceHistory;
import io.systole.admin.status.NodeList;
import io.systole.admin.status.ResourceList;
import io.systole.tools.command.Command;
import io.systole.tools.command.ListCommand;
import io.systole.tools.command.Usage;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The lists of nodes, resources and fencing operations. */
public final class StatusLists {

  private StatusLists() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new ListCommand<>(
            new Usage("node list", "", "List the nodes with their state")
                .example("", "prints one line per node"),
            NodeList.class,
            session -> NodeList.of(session.cib().ask(new ClusterStatus.Summary())),
            list ->
                list.nodes().stream().map(node -> List.of(node.name(), node.condition().word()))),
        new ListCommand<>(
            new Usage("resource list", "", "List the resources with where they run")
                .example("", "prints one line per resource"),
            ResourceList.class,
            session -> ResourceList.of(session.cib().ask(new ClusterStatus.Summary())),
            list ->
                list.resources().stream().map(one -> List.of(one.id(), one.agent(), where(one)))),
        new ListCommand<>(
            new Usage("fence-history", "", "List the fencing operations that the cluster remembers")
                .example("", "prints one line per operation"),
            FenceHistory.class,
            session -> FenceHistory.of(session.cluster()),
            history -> history.fencings().stream().map(StatusLists::row)));
  }

  private static String where(Resource primitive) {
    return primitive.states().isEmpty()
        ? (primitive.stateHidden() ? "Unknown" : "Stopped")
        : primitive.states().entrySet().stream()
            .map(place -> place.getValue() + " " + place.getKey())
            .collect(Collectors.joining(", "));
  }

  private static List<String> row(FenceHistory.Fencing one) {
    String status = one.status().name().toLowerCase(Locale.ROOT);
    return List.of(one.target(), one.action(), status, one.executor().orElse("-"), one.reason());
  }
}

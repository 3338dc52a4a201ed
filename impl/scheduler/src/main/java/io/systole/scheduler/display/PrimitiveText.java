package io.systole.scheduler.display;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats the status line of one primitive. */
final class PrimitiveText {

  private final FilteredClusterState view;

  PrimitiveText(FilteredClusterState view) {
    this.view = view;
  }

  String line(Resource resource) {
    return line(StatusDisplayData.name(resource), resource, node(resource), false);
  }

  String lineOnNode(Resource resource) {
    return line(StatusDisplayData.name(resource), resource, null, true);
  }

  String line(String name, Resource resource, @Nullable Node node) {
    return line(name, resource, node, false);
  }

  private String line(String name, Resource resource, @Nullable Node place, boolean onNode) {
    ResourceStatus status = resource.status();
    boolean several = status.running().size() > 1;
    Node node = several ? null : place;
    StringBuilder line = new StringBuilder();
    line.append(name).append("\t(").append(agent(resource)).append("):\t");
    if (resource.orphan()) {
      line.append(" ORPHANED");
    }
    line.append(' ').append(state(resource));
    if (node != null) {
      line.append(' ').append(node.name());
    }
    if (StatusDisplayData.role(resource) == Role.STOPPED) {
      StatusDisplayData.whyUnusable(resource, node)
          .ifPresent(why -> line.append(" (" + why + ") "));
    }
    line.append(inBrackets(flags(resource, node)));
    Optional<String> description =
        onNode || several ? resource.xml().attribute("description") : view.description(resource);
    line.append(inBrackets(description));
    if (several && !onNode) {
      line.append(" [");
      status.running().forEach(n -> line.append(' ').append(n.name()));
      line.append(" ]");
    }
    return line.toString();
  }

  static String inBrackets(List<String> flags) {
    return flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")";
  }

  static String inBrackets(Optional<String> text) {
    return text.map(words -> " (" + words + ")").orElse("");
  }

  static String agent(Resource resource) {
    String provider = resource.xml().attribute("provider", "");
    return resource.standard()
        + (provider.isEmpty() ? "" : ":" + provider)
        + ":"
        + resource.xml().attribute("type", "");
  }

  static @Nullable Node node(Resource resource) {
    ResourceStatus status = resource.status();
    if (!status.running().isEmpty()) {
      return status.running().getFirst();
    }
    return status.lockNode() != null ? status.lockNode() : status.pendingNode();
  }

  private String state(Resource resource) {
    ResourceStatus status = resource.status();
    if (status.failed()) {
      return status.role() == Role.PROMOTED ? "FAILED Promoted" : "FAILED";
    }
    String pending =
        view.has(DisplayOption.PENDING) ? StatusDisplayData.pendingState(resource) : "";
    return pending.isEmpty() ? StatusDisplayData.role(resource).text() : pending;
  }

  private List<String> flags(Resource resource, @Nullable Node node) {
    ResourceStatus status = resource.status();
    List<String> flags = new ArrayList<>();
    if (node != null && !node.online() && node.unclean()) {
      flags.add("UNCLEAN");
    }
    if (node != null && node == status.lockNode() && status.running().isEmpty()) {
      flags.add("LOCKED");
    }
    if (view.has(DisplayOption.PENDING) && Task.of(status.pendingTask()) == Task.MONITOR) {
      flags.add("Monitoring");
    }
    Optional<Role> target = StatusDisplayData.target(resource);
    if (target.isPresent()) {
      if (target.get() == Role.STOPPED) {
        flags.add("disabled");
      } else if (target.get() == Role.UNPROMOTED && resource.top().promotable()) {
        flags.add("target-role:" + Role.UNPROMOTED.text());
      }
    }
    if (status.blocked()) {
      flags.add("blocked");
    } else if (!status.managed()) {
      flags.add(status.maintenance() ? "maintenance" : "unmanaged");
    }
    if (status.ignoresFailure()) {
      flags.add("failure ignored");
    }
    return flags;
  }
}

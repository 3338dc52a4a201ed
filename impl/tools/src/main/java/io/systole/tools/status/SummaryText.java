package io.systole.tools.status;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Condition;
import io.systole.admin.status.ClusterStatus.Node;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.ClusterStatus.Role;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.tools.command.Terminal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the summary of the cluster's status as text. */
public final class SummaryText {

  private static final int NAME_WIDTH = 24;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd 'at' HH:mm", Locale.ROOT);

  private final Terminal terminal;
  private final ZoneId zone;

  public SummaryText(Terminal terminal) {
    this(terminal, ZoneId.systemDefault());
  }

  SummaryText(Terminal terminal, ZoneId zone) {
    this.terminal = terminal;
    this.zone = zone;
  }

  /** The status as lines, without line terminators. */
  public ImmutableList<String> lines(ClusterStatus status) {
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    lines.add(headline(status));
    if (status.maintenanceMode()) {
      lines.add(
          terminal.bad("maintenance-mode is on: the cluster starts, stops and monitors nothing"));
    }
    lines.add("");
    lines.add(terminal.bold("Nodes"));
    status.nodes().values().forEach(node -> lines.add("  " + node(node, status)));
    lines.add("");
    lines.add(terminal.bold("Resources"));
    if (status.resources().isEmpty()) {
      lines.add("  none configured");
    }
    status.resources().forEach(resource -> add(resource, 1, status, lines));
    if (!status.deviceTests().isEmpty()) {
      lines.add("");
      lines.add(terminal.bold("Fence devices"));
      status.deviceTests().forEach(test -> lines.add("  " + deviceTest(test)));
    }
    if (!status.failures().isEmpty()) {
      lines.add("");
      lines.add(terminal.bold("Failed operations"));
      status.failures().forEach(failure -> lines.add("  " + terminal.bad(failure.text())));
    }
    return lines.build();
  }

  private String headline(ClusterStatus status) {
    if (status.nodes().isEmpty() && status.dc().isEmpty()) {
      return terminal.bold("no node has joined yet") + "; a cluster that starts needs some seconds";
    }
    long online = status.nodes().values().stream().filter(Node::online).count();
    return terminal.bold(
            String.format(
                Locale.ROOT,
                "%s of %d nodes online, %s",
                status.nodes().values().stream()
                        .anyMatch(node -> node.condition() == Condition.UNKNOWN)
                    ? "at least " + online
                    : Long.toString(online),
                status.nodes().size(),
                status.quorate() ? "quorate" : "NO QUORUM"))
        + ", coordinator "
        + status.dc().orElse("none")
        + terminal.faint(", configuration " + status.version());
  }

  private String node(Node node, ClusterStatus status) {
    String condition = node.condition().word();
    String dc = status.dc().filter(node.name()::equals).isPresent() ? "  (coordinator)" : "";
    String name = Strings.padEnd(node.name(), NAME_WIDTH, ' ');
    boolean good = node.online() && node.condition() != Condition.UNCLEAN;
    return name
        + (good ? terminal.good(condition) : terminal.bad(condition))
        + dc
        + node.fault().map(fault -> "  " + terminal.bad("sick: " + fault)).orElse("")
        + node.heldBack().map(times -> held(node, times)).orElse("");
  }

  private static String held(Node node, String times) {
    return "  held back after "
        + times
        + " fencings; release it with: systole node unstandby "
        + node.name();
  }

  private void add(
      Resource resource, int depth, ClusterStatus status, ImmutableList.Builder<String> lines) {
    String indent = "  ".repeat(depth);
    if (!resource.kind().equals("primitive")) {
      lines.add(indent + resource.id() + terminal.faint(" (" + resource.kind() + ")"));
      resource.children().forEach(child -> add(child, depth + 1, status, lines));
      return;
    }
    int width = Math.max(NAME_WIDTH - indent.length() + 2, resource.id().length() + 1);
    lines.add(indent + Strings.padEnd(resource.id(), width, ' ') + where(resource));
  }

  private String where(Resource resource) {
    String agent = "  " + terminal.faint(resource.agent());
    if (resource.stateHidden()) {
      return "Unknown" + agent;
    }
    if (resource.states().isEmpty()) {
      String asked = resource.wanted().map(role -> " (asked to be " + role + ")").orElse("");
      return terminal.bad("Stopped") + asked + agent;
    }
    return resource.states().entrySet().stream().map(this::place).collect(Collectors.joining(", "))
        + agent;
  }

  private String place(Map.Entry<String, String> place) {
    String state = place.getValue();
    String text = state + " " + place.getKey();
    return state.equals(Role.FAILED.word()) || state.equals(Condition.UNCLEAN.word())
        ? terminal.bad(text)
        : text;
  }

  private String deviceTest(FenceDeviceTest test) {
    String name = Strings.padEnd(test.device(), NAME_WIDTH, ' ');
    String answered =
        test.success().map(when -> "has answered " + said(when)).orElse("has not been tested");
    return test.failure()
        .map(when -> name + terminal.bad("did not answer " + said(when)) + "; " + answered)
        .orElse(name + answered);
  }

  private String said(FenceDeviceTest.When when) {
    return when.node() + " on " + TIME.withZone(zone).format(Instant.ofEpochSecond(when.seconds()));
  }
}

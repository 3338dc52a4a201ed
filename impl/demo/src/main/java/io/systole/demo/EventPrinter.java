package io.systole.demo;

import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Condition;
import io.systole.admin.status.ClusterStatus.Node;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.ClusterStatus.Role;
import io.systole.demo.local.StatusWatch;
import io.systole.tools.command.Terminal;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Prints the events of the cluster, one line per event. */
final class EventPrinter extends StatusWatch {

  private final Terminal terminal;
  private long zero = System.nanoTime();
  private final Map<String, String> told = new LinkedHashMap<>();

  EventPrinter(Terminal terminal) {
    this.terminal = terminal;
  }

  /** Makes the printed times relative to {@code moment}, a {@link System#nanoTime()}. */
  synchronized void zero(long moment) {
    zero = moment;
  }

  void report(String event) {
    report(System.nanoTime(), event);
  }

  synchronized void report(long moment, String event) {
    terminal.line(stamp(moment) + event);
  }

  @Override
  public synchronized void update(ClusterStatus status) {
    Map<String, String> now = facts(status);
    now.forEach((subject, fact) -> {
      if (!fact.equals(told.put(subject, fact))) {
        report(subject + " " + fact);
      }
    });
    super.update(status);
  }

  private String stamp(long moment) {
    double seconds = (moment - zero) / 1e9;
    return terminal.faint(String.format(Locale.ROOT, "%8.3f s  ", seconds));
  }

  private Map<String, String> facts(ClusterStatus status) {
    Map<String, String> facts = new TreeMap<>();
    for (Node node : status.nodes().values()) {
      boolean bad = node.condition() == Condition.UNCLEAN || node.condition() == Condition.OFFLINE;
      String word = node.condition().word();
      facts.put(node.name(), "is " + (bad ? terminal.bad(word) : terminal.good(word)));
    }
    facts.put("coordinator", "is " + status.dc().orElse("nobody"));
    for (Resource top : status.resources()) {
      for (Resource primitive : top.primitives()) {
        facts.put(primitive.id(), "is " + places(primitive));
      }
    }
    return facts;
  }

  private static String places(Resource primitive) {
    StringBuilder places = new StringBuilder();
    for (Map.Entry<String, Role> place : primitive.active().entrySet()) {
      places.append(places.isEmpty() ? "" : ", ");
      places.append(place.getValue().word().toLowerCase(Locale.ROOT)).append(" on ");
      places.append(place.getKey());
    }
    return places.isEmpty() ? "stopped" : places.toString();
  }
}

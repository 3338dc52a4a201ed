package io.systole.testing.cibs;

import io.systole.testing.cibs.DrawnResources.Primitive;
import java.util.ArrayList;
import java.util.List;

/** Draws the condition and the histories of one node. */
record DrawnStatus(Dice dice, CibBuilder cib, String node) {
  private static final long YESTERDAY = CibGenerator.NOW - 86_400;

  void add(List<Primitive> primitives) {
    if (dice.has(Trait.LOST_NODES)) {
      cib.lost(node);
    }
    if (dice.has(Trait.STANDBY)) {
      cib.status(node, "standby", "true");
    }
    if (dice.has(Trait.SHUTDOWN)) {
      cib.status(node, "shutdown", "1");
    }
    for (Primitive primitive : primitives) {
      if (dice.has(Trait.HISTORIES)) {
        addHistory(primitive);
      }
    }
  }

  private void addHistory(Primitive primitive) {
    String id = primitive.id();
    boolean failed = dice.has(Trait.FAILURES);
    boolean counted = failed && dice.has(Trait.FAIL_COUNTS);
    List<String> attributes = new ArrayList<>(List.of("last-rc-change=" + YESTERDAY));
    if (primitive.hasPassword()) {
      attributes.addAll(digests());
    }
    if (counted) {
      attributes.add("exit-reason=the login with " + CibGenerator.PASSWORD + " was refused");
    }
    String entries;
    if (dice.has(Trait.LAST_RESULTS)) {
      String third = primitive.promotable() ? "promote" : "stop";
      entries = dice.pick(Trait.LAST_RESULTS, "stop", "start", third) + (failed ? "=1" : "=0");
      cib.ran(node, id, entries, plus(attributes, "id=" + id + "_last_0"));
    } else {
      entries = sequence(failed);
      cib.ran(node, id, entries, attributes.toArray(String[]::new));
    }
    String last = entries.substring(entries.lastIndexOf(' ') + 1);
    if (counted) {
      String call = "call-id=" + (entries.contains(" ") ? 2 : 1);
      cib.ran(node, id, last + "!", plus(attributes, call));
      String key = id + "#" + (last.contains("/") ? "monitor_10000" : last.replace("=1", "_0"));
      cib.status(node, "fail-count-" + key, "INFINITY")
          .status(node, "last-failure-" + key, Long.toString(YESTERDAY));
    } else if (!failed && dice.has(Trait.PENDING_OPERATIONS)) {
      String task = last.matches("stop=0|monitor=7") ? "start" : "stop";
      cib.pending(node, id, task, attributes.toArray(String[]::new));
    }
  }

  private String sequence(boolean failed) {
    return failed
        ? dice.pick(Trait.FAILURES, "start=0 monitor/10000=1", "start=1", "start=0 stop=1")
        : dice.pick(
            Trait.HISTORIES,
            "monitor=7",
            "monitor=7",
            "start=0",
            "start=0 monitor/10000=0",
            "start=0 stop=0");
  }

  private List<String> digests() {
    String password = "password=" + DrawnResources.password(dice);
    String all = "op-digest=" + Histories.digest(password, "port=1");
    if (!dice.has(Trait.RELOADS)) {
      return List.of(all);
    }
    String fixed = dice.pick(Trait.RELOADS, password, "port=1");
    return List.of(
        all,
        "op-force-restart= " + fixed.substring(0, fixed.indexOf('=')) + " ",
        "op-restart-digest=" + Histories.digest(fixed));
  }

  private static String[] plus(List<String> pairs, String pair) {
    List<String> all = new ArrayList<>(pairs);
    all.add(pair);
    return all.toArray(String[]::new);
  }
}

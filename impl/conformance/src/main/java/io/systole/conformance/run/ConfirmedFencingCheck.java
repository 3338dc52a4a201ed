package io.systole.conformance.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Promise 2: a DC treats a node as fenced only after its fencer has reported a success. */
final class ConfirmedFencingCheck implements CheckOfClusterTraces {
  private static final int PROMISE = 2;

  private final Findings findings;
  private final Map<TraceLine.Life, Controller> controllers = new HashMap<>();

  private static final class Controller {
    final Map<TraceValue, String> targets = new HashMap<>();

    /**
     * The target node of each fencing action that did not end in the step that began it. Such an
     * action may succeed only after the fencer has reported a success. An action that ends at once
     * is exempt if its target is a remote node: a remote node without resources needs no fencer.
     */
    final Map<TraceValue, String> awaited = new HashMap<>();

    /** The nodes that the DC has counted as fenced while it handles the current event. */
    final Map<String, TracePosition> done = new TreeMap<>();

    final Set<TraceValue> requests = new HashSet<>();
    final Set<String> successes = new HashSet<>();
    final Map<String, TracePosition> failures = new HashMap<>();

    /** The nodes that were in a view of this controller, and so are not remote nodes. */
    final Set<String> clusterNodes = new HashSet<>();
  }

  ConfirmedFencingCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    if (line.machine().equals("Transition")) {
      transition(line, controller(line));
    } else if (line.machine().equals("Controller")) {
      receive(line, controller(line));
      checkDone(line, controller(line));
    }
  }

  private Controller controller(TraceLine line) {
    return controllers.computeIfAbsent(line.life().of("Controller"), _ -> new Controller());
  }

  private static void transition(TraceLine line, Controller controller) {
    for (TraceValue effect : line.effects("PerformAction")) {
      TraceValue action = effect.at("action");
      if (action.at("kind").is("CLUSTER") && action.at("operation").is("stonith")) {
        controller.targets.put(
            TraceValue.of("transition", effect.at("transition"), "action", action.at("id")),
            action.at("node").text());
      }
    }
    if (line.action().equals("ActionEnded") && line.args().at("succeeded").isTrue()) {
      TraceValue action = line.args().only("transition", "action");
      String early = controller.targets.remove(action);
      String target = early == null ? controller.awaited.remove(action) : early;
      if (target != null && (early == null || controller.clusterNodes.contains(target))) {
        controller.done.put(target, line.place());
      }
    }
  }

  private void receive(TraceLine line, Controller controller) {
    TraceValue args = line.args();
    String target = args.at("target").text();
    boolean succeeded = args.at("succeeded").isTrue();
    args.at("view", "nodes").items().forEach(node -> controller.clusterNodes.add(node.text()));
    if (line.action().equals("FenceEnded")) {
      if (!controller.requests.contains(request(args))) {
        findings.broken(
            PROMISE,
            line.place(),
            line.life()
                + " receives the end of a fencing that it has not requested: "
                + request(args));
      }
      if (succeeded) {
        controller.successes.add(target);
      } else {
        controller.failures.put(target, line.place());
      }
    } else if (line.action().equals("FencingHeard") && succeeded && !args.at("own").isTrue()) {
      controller.successes.add(target);
    }
    line.effects("Fence").forEach(fence -> controller.requests.add(request(fence)));
    line.effects("FenceEarly")
        .forEach(early -> controller.requests.add(request(early.at("fence"))));
  }

  private static TraceValue request(TraceValue fence) {
    return fence.only("epoch", "target", "action");
  }

  private void checkDone(TraceLine line, Controller controller) {
    controller.done.forEach((target, place) -> {
      TracePosition failure = controller.failures.remove(target);
      if (!controller.successes.remove(target)) {
        findings.broken(
            PROMISE,
            place,
            String.format(
                Locale.ROOT,
                "%s treats %s as fenced, but has received %s",
                line.life(),
                target,
                failure == null ? "no success" : "a failure in " + failure.from(place)));
      }
    });
    controller.done.clear();
    controller.awaited.putAll(controller.targets);
    controller.targets.clear();
  }
}

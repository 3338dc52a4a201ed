package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultiset;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** The laws of promise 11 for one CIB. They are judged by the calls that agents receive. */
final class PlanLaws {
  private static final int MAX_STEPS = 20_000;

  private final Element cib;
  private final Schedule schedule;
  private final List<String> breaches = new ArrayList<>();

  /** Which of the possible steps comes next. */
  enum Schedule {
    /** All that can begin does so, and the oldest call ends first. */
    IN_TURN,
    /** The same, but the oldest call is held for as long as anything else can go on. */
    HOLDING,
    /** Any step. */
    DRAWN;

    int next(PlayedCluster cluster, int possible) {
      return switch (this) {
        case IN_TURN -> 0;
        case HOLDING -> cluster.beginnings() > 0 ? 0 : possible - 1;
        case DRAWN -> new Random(31L * cluster.log().size() + possible).nextInt(1 << 20) % possible;
      };
    }
  }

  private PlanLaws(Element cib, Schedule schedule) {
    this.cib = cib;
    this.schedule = schedule;
  }

  /**
   * The breaches, if the DC plans anew at up to {@code cuts} evenly spread steps, one at a time.
   */
  static List<String> breaches(Element cib, Schedule schedule, int cuts) {
    PlanLaws laws = new PlanLaws(cib, schedule);
    laws.check(cuts);
    return laws.breaches;
  }

  private void check(int cuts) {
    PlayedCluster whole = new PlayedCluster(cib);
    SetMultimap<String, String> order = order(whole.graph());
    boolean reviewsEarly =
        whole.cib().child("status").stream()
            .flatMap(status -> DutySection.read(status).stream())
            .anyMatch(one -> one.task() == Duty.Kind.REVIEW);
    int steps = run(whole, _ -> {});
    if (whole.isStuck() || steps == MAX_STEPS) {
      breaches.add("STUCK: a plan does not end");
      return;
    }
    List<String> late = late(whole.afterFinishedPlan(), reviewsEarly);
    if (!late.isEmpty()) {
      breaches.add("FLAPPING: the plan after a finished one has " + late);
      return;
    }
    List<String> left = work(whole.replanned().graph());
    if (!left.isEmpty()) {
      breaches.add("REST: a fresh plan has " + left);
      return;
    }
    breaches.addAll(RestLaws.missingMonitors(whole));
    int stride = Math.max(1, Math.ceilDiv(steps, cuts));
    int[] step = {0};
    run(
        new PlayedCluster(cib),
        cluster -> {
          if (++step[0] % stride == 0 && breaches.isEmpty()) {
            compare(whole, cluster.replanned(), order)
                .ifPresent(breach -> breaches.add(breach + "; cut at step " + step[0]));
          }
        });
  }

  /**
   * The calls that the plan after a finished one must not have. Some probes and deletions are
   * possible only then. So are some activations, such as that of an instance after the stop of a
   * surplus one. The first plan has to ask for them by a review of their family.
   */
  private static List<String> late(List<Synapse> second, boolean reviewsEarly) {
    List<String> calls =
        work(
                second.stream()
                    .filter(one ->
                        !(one.action().is("rsc_op")
                            && Ordered.of(one.action(), 0).intent().call().isProbe()))
                    .toList())
            .stream()
            .filter(one -> !one.contains(" delete "))
            .toList();
    boolean onlyActivates =
        calls.stream().anyMatch(one -> one.matches(".* (start|promote) .*"))
            && calls.stream().noneMatch(one -> one.matches(".* (stop|demote) .*"));
    return reviewsEarly && onlyActivates ? List.of() : calls;
  }

  private int run(PlayedCluster cluster, Consumer<PlayedCluster> afterStep) {
    int count = 0;
    for (List<Runnable> steps = cluster.steps();
        !steps.isEmpty() && count < MAX_STEPS;
        steps = cluster.steps()) {
      steps.get(schedule.next(cluster, steps.size())).run();
      afterStep.accept(cluster);
      count++;
    }
    return count;
  }

  private Optional<String> compare(
      PlayedCluster whole, PlayedCluster cut, SetMultimap<String, String> order) {
    if (run(cut, _ -> {}) == MAX_STEPS || cut.isStuck()) {
      return Optional.of("STUCK: the new plan does not end");
    }
    Multiset<String> lost = Multisets.difference(calls(whole), calls(cut));
    Multiset<String> added = Multisets.difference(calls(cut), calls(whole));
    if (!lost.isEmpty() || !added.isEmpty()) {
      return Optional.of("CALLS: lost " + lost + ", added " + added);
    }
    return misordered(cut, order)
        .or(() -> RestLaws.missingMonitors(cut).stream().findFirst())
        .or(() ->
            Optional.of(work(cut.replanned().graph()))
                .filter(left -> !left.isEmpty())
                .map(left -> "LEFT: a fresh plan has " + left));
  }

  private static Multiset<String> calls(PlayedCluster cluster) {
    Multiset<String> calls = TreeMultiset.create();
    cluster.log().stream()
        .filter(PlayedCluster.Event::ends)
        .forEach(one -> calls.add(one.order().text()));
    return calls;
  }

  /** Everything in a plan that a node or a device would notice. */
  private static List<String> work(List<Synapse> graph) {
    return graph.stream()
        .map(Synapse::action)
        .filter(one ->
            one.is("rsc_op")
                || (one.is("crm_event") && one.attribute("operation", "").equals("stonith")))
        .map(one ->
            one.is("rsc_op") ? Ordered.of(one, 0).name() : "fence " + one.attribute("on_node", ""))
        .toList();
  }

  private static Optional<String> misordered(
      PlayedCluster cluster, SetMultimap<String, String> order) {
    Set<String> ended = new HashSet<>();
    for (PlayedCluster.Event event : cluster.log()) {
      String name = event.order().name();
      if (event.ends()) {
        ended.add(name);
      } else {
        Optional<String> missing =
            order.get(name).stream()
                .filter(one -> !ended.contains(one) && isCalled(cluster, one))
                .sorted()
                .findFirst();
        if (missing.isPresent()) {
          return Optional.of("ORDER: " + name + " does not wait for " + missing.get());
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isCalled(PlayedCluster cluster, String name) {
    return cluster.log().stream().anyMatch(one -> one.order().name().equals(name));
  }

  /** For each call with an effect, the calls that it waits for directly. */
  private static SetMultimap<String, String> order(List<Synapse> graph) {
    Map<Integer, Synapse> byId = new HashMap<>();
    graph.forEach(one -> byId.put(one.actionId(), one));
    SetMultimap<String, String> order = HashMultimap.create();
    for (Synapse then : graph) {
      Set<Integer> seen = new HashSet<>();
      Deque<Integer> open = new ArrayDeque<>(effect(then).isPresent() ? then.inputs() : List.of());
      while (!open.isEmpty()) {
        Synapse first = requireNonNull(byId.get(open.pop()));
        if (seen.add(first.actionId())) {
          effect(first).ifPresent(name -> order.put(effect(then).orElseThrow(), name));
          if (passesOn(first.action())) {
            open.addAll(first.inputs());
          }
        }
      }
    }
    return order;
  }

  /** Capacity and the fencing of a guest tie two calls only where they have to. */
  private static boolean passesOn(Element action) {
    return action.is("pseudo_event")
        && !action.attribute("operation", "").matches("stonith|load_stopped.*");
  }

  private static Optional<String> effect(Synapse synapse) {
    return Optional.of(synapse.action())
        .filter(one -> one.is("rsc_op"))
        .map(one -> Ordered.of(one, 0))
        .filter(one -> one.intent().call().hasEffect())
        .map(Ordered::name);
  }
}

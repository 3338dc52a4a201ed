package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.kernel.Trace;
import io.systole.protocol.transition.TransitionState;
import io.systole.simulation.calls.Service;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Damages a share of the scheduler's plans on their way to the DC. A damage counts once the DC has
 * begun to run its plan.
 */
final class HostilePlanner implements Sabotage, Trace {

  /** The parameter by which an agent's call shows that no scheduler has planned it. */
  static final String ADDED = "CRM_meta_added";

  /** Begins the name of a pseudo action that numbers a damaged plan. */
  private static final String MARK = "damaged-";

  private static final ImmutableList<Damage> ADDITIONS =
      ImmutableList.of(
          Damage.ADDED_START, Damage.ADDED_PROMOTION, Damage.ADDED_MIGRATION, Damage.ADDED_STOP);

  /** The share of the actions of a kind that one damage affects. */
  private static final int AFFECTED_PER_MILLE = 700;

  private final Layout layout;
  private final Draws draws;

  /** The last planned operation of each resource. Added operations have its parameters. */
  private final Map<String, Element> samples = new TreeMap<>();

  /** The last planned operation on each node. Added operations take its route. */
  private final Map<String, Element> routes = new TreeMap<>();

  private final Map<String, List<Damage>> sent = new TreeMap<>();
  private final Multiset<Damage> run = TreeMultiset.create();
  private Consumer<String> story = _ -> {};
  private int damagedPerMille;
  private int plans;

  /** Whether a plan was made after the end of the damage. */
  private boolean healed;

  HostilePlanner(Layout layout, Draws draws) {
    this.layout = layout;
    this.draws = draws;
  }

  /** From now on so many of a thousand plans are damaged. Each is described to the listener. */
  void begin(int perMille, Consumer<String> listener) {
    damagedPerMille = perMille;
    story = listener;
  }

  void end() {
    damagedPerMille = 0;
  }

  /** The damage in the plans that a DC has run. */
  ImmutableMultiset<Damage> damage() {
    return ImmutableMultiset.copyOf(run);
  }

  @Override
  public boolean damagesPlans() {
    return plans > 0 && !healed;
  }

  @Override
  public Element replied(Element reply) {
    if (!reply.is("transition_graph")) {
      return reply;
    }
    PlanDraft plan = new PlanDraft(reply);
    plan.actions().forEach(this::learn);
    healed = plans > 0 && damagedPerMille == 0;
    if (samples.isEmpty() || !draws.chance(damagedPerMille)) {
      return reply;
    }
    List<Damage> done = new ArrayList<>();
    if (draws.chance(100) && apply(Damage.RANDOM_PLAN, plan)) {
      done.add(Damage.RANDOM_PLAN);
    } else {
      for (Damage damage : EnumSet.complementOf(EnumSet.of(Damage.RANDOM_PLAN))) {
        // Few plans have a fencing or a demotion, but each has room for an addition.
        if (draws.chance(ADDITIONS.contains(damage) ? 200 : 400) && apply(damage, plan)) {
          done.add(damage);
        }
      }
    }
    String mark = MARK + ++plans;
    var _ =
        plan.add(Element.of("pseudo_event", "operation", mark, "operation_key", mark), List.of());
    sent.put(mark, done);
    story.accept("PLAN with " + done + ": " + describe(plan));
    return plan.toXml();
  }

  @Override
  public void stepped(TracedStep step) {
    if (step.post() instanceof TransitionState transition) {
      transition
          .run()
          .map(running -> running.graph().actions().lastEntry())
          .map(last -> sent.remove(last.getValue().operation()))
          .ifPresent(run::addAll);
    }
  }

  private void learn(Element action) {
    if (action.is("rsc_op") && action.child("attributes").isPresent()) {
      routes.put(action.attribute("on_node", ""), action);
      if (is(action, "start") || isProbe(action)) {
        action
            .child("primitive")
            .map(Element::id)
            .filter(id -> layout.services().stream().anyMatch(one -> one.id().equals(id)))
            .ifPresent(id -> samples.put(id, action));
      }
    }
  }

  /** Returns whether the plan had anything to damage in that way. */
  private boolean apply(Damage damage, PlanDraft plan) {
    return switch (damage) {
      case DROPPED_STOP -> plan.drop(one -> one.is("rsc_op") && is(one, "stop") && affects());
      case DROPPED_DEMOTION -> plan.drop(one -> one.is("rsc_op") && is(one, "demote") && affects());
      case DROPPED_PROBE -> plan.drop(one -> isProbe(one) && affects());
      case DROPPED_FENCING -> plan.drop(one -> is(one, "stonith") && affects());
      case PSEUDO_FENCING ->
          plan.replace(one ->
              one.is("crm_event") && is(one, "stonith")
                  ? Element.builder("pseudo_event")
                      .attributes(one.attributes())
                      .children(one.children())
                      .build()
                  : one);
      case DROPPED_WAIT -> dropWaits(plan);
      case ADDED_START -> add(plan, "start", _ -> true);
      case ADDED_PROMOTION -> add(plan, "promote", one -> one.is(Service.Trait.PROMOTABLE));
      case ADDED_STOP -> add(plan, "stop", _ -> true);
      case ADDED_MIGRATION -> addMigration(plan);
      case RANDOM_PLAN -> {
        boolean changed = plan.drop(_ -> true);
        for (int left = 2 + draws.below(6); left > 0; left--) {
          changed |= apply(draws.pick(ADDITIONS), plan);
        }
        yield changed;
      }
    };
  }

  private boolean dropWaits(PlanDraft plan) {
    boolean awaited = plan.drop(one -> is(one, LedgerXmlNames.AWAIT) && affects());
    return plan.dropInputs(_ -> affects()) || awaited;
  }

  private boolean add(PlanDraft plan, String operation, Predicate<Service> suits) {
    return anyResource(suits)
        .map(resource -> plan.add(operation(resource, operation, anyNode()), anyInput(plan)))
        .isPresent();
  }

  /** Each later part of the migration may be missing. */
  private boolean addMigration(PlanDraft plan) {
    Optional<String> machine = anyResource(one -> !one.is(Service.Trait.CLONED));
    String source = anyNode();
    String target = anyNode();
    if (machine.isEmpty() || source.equals(target)) {
      return false;
    }
    List<Integer> inputs = anyInput(plan);
    for (String part :
        List.of("migrate_to", "migrate_from", "stop").subList(0, 1 + draws.below(3))) {
      Element action =
          operation(machine.get(), part, part.equals("migrate_from") ? target : source);
      if (!part.equals("stop")) {
        action =
            meta(
                meta(action, "CRM_meta_migrate_source", source), "CRM_meta_migrate_target", target);
      }
      inputs = List.of(plan.add(action, inputs));
    }
    return true;
  }

  private Element operation(String resource, String name, String node) {
    Element sample = Objects.requireNonNull(samples.get(resource));
    Element route = Objects.requireNonNull(routes.get(node));
    String uuid = route.attribute("on_node_uuid", node);
    return Element.builder("rsc_op")
        .attributes("operation", name, "operation_key", resource + "_" + name + "_0")
        .attributes("on_node", node, "on_node_uuid", uuid)
        .attribute("router_node", route.attribute("router_node"))
        .children(sample.children("primitive"))
        .child(
            sample
                .child("attributes")
                .orElseThrow()
                .without("CRM_meta_op_target_rc")
                .without("CRM_meta_name")
                .with("CRM_meta_on_node", node)
                .with("CRM_meta_on_node_uuid", uuid)
                .with(ADDED, "true"))
        .build();
  }

  private static Element meta(Element action, String name, String value) {
    return action.withChildren(
        action.children().stream()
            .map(child -> child.is("attributes") ? child.with(name, value) : child)
            .toList());
  }

  /** The first family is drawn more often than the unrelated resources. */
  private Optional<String> anyResource(Predicate<Service> suits) {
    List<String> ids =
        layout.services().stream()
            .filter(one -> suits.test(one) && samples.containsKey(one.id()))
            .map(Service::id)
            .toList();
    if (ids.isEmpty()) {
      return Optional.empty();
    }
    int first = draws.below(ids.size());
    return Optional.of(ids.get(Math.min(first, draws.below(ids.size()))));
  }

  private String anyNode() {
    return draws.pick(List.copyOf(routes.keySet()));
  }

  private List<Integer> anyInput(PlanDraft plan) {
    List<Element> actions = plan.actions();
    return actions.isEmpty() || draws.chance(500)
        ? List.of()
        : List.of(Integer.valueOf(draws.pick(actions).id()));
  }

  private boolean affects() {
    return draws.chance(AFFECTED_PER_MILLE);
  }

  private static boolean is(Element action, String operation) {
    return action.attribute("operation", "").equals(operation);
  }

  private static boolean isProbe(Element action) {
    return action.is("rsc_op") && action.attribute("operation_key", "").endsWith("_monitor_0");
  }

  private static String describe(PlanDraft plan) {
    return plan.actions().stream()
        .filter(one -> !one.is("pseudo_event") || is(one, "stonith"))
        .map(one -> one.attribute("operation_key", "") + "@" + one.attribute("on_node", ""))
        .collect(Collectors.joining(" "));
  }
}

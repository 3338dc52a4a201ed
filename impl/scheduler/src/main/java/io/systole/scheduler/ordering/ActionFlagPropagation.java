package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Spreads "required" and "unrunnable" from action to action along the links, until nothing changes.
 *
 * <p>The final flags do not depend on which link is followed first. The explanation for the user
 * does, because each action records only the first cause of its change. The search is depth-first
 * and begins with an action's newest link, so that the nearest cause is recorded.
 */
final class ActionFlagPropagation {

  private static final OrderingRelation[] ON_RESOURCES = {
    OrderingRelation.FIRST_IMPLIES_THEN,
    OrderingRelation.INTERMEDIATE_STOP,
    OrderingRelation.THEN_IMPLIES_FIRST,
    OrderingRelation.PROMOTED_THEN_IMPLIES_FIRST,
    OrderingRelation.UNRUNNABLE_FIRST_BLOCKS,
    OrderingRelation.UNMIGRATABLE_THEN_BLOCKS,
    OrderingRelation.FIRST_ELSE_THEN,
    OrderingRelation.ORDERED,
    OrderingRelation.ASYMMETRIC
  };

  private static final int ALL_ON_RESOURCES = Ordering.bits(ON_RESOURCES);

  /** Beyond this recursion depth a change is queued, so a long chain cannot overflow the stack. */
  private static final int DEEPEST = 250;

  private final ActionGraph graph;
  private final Flags flags;
  private final CollectiveActions collectives;
  private final ActionFlagUpdater effects;
  private final PerNodeCloneOrdering interleaving;
  private final StartsBlockedByColocation blocking;
  private final Deque<Action> waiting = new ArrayDeque<>();
  private final BitSet queued = new BitSet();
  private int depth;

  ActionFlagPropagation(ActionGraph graph) {
    this.graph = graph;
    this.flags = graph.flags;
    this.collectives = new CollectiveActions(graph);
    this.effects = new ActionFlagUpdater(graph);
    this.interleaving = new PerNodeCloneOrdering(graph, this);
    this.blocking = new StartsBlockedByColocation(graph, this);
  }

  void run() {
    List.copyOf(graph.all()).forEach(blocking::blockDependents);
    RestartsAfterProbes restarts = new RestartsAfterProbes(graph);
    new ProbeOrderings(graph, restarts).add();
    for (Action action : List.copyOf(graph.all()).reversed()) {
      visit(action);
      while (!waiting.isEmpty()) {
        Action next = waiting.pop();
        if (queued.get(next.index())) {
          visit(next);
        }
      }
    }
    restarts.link();
  }

  /** Queues an action for a later visit. An action that is queued already moves to the front. */
  void enqueue(Action action) {
    queued.set(action.index());
    waiting.push(action);
  }

  void enqueueAround(Action action) {
    for (ActionLink link : graph.after(action)) {
      enqueue(link.then);
    }
    enqueue(action);
  }

  void visit(Action action) {
    if (depth == DEEPEST) {
      enqueue(action);
      return;
    }
    depth++;
    queued.clear(action.index());
    update(action);
    depth--;
  }

  private void visitAfter(Action action) {
    List<ActionLink> after = graph.after(action);
    int known = after.size();
    for (int i = 0; i < known; i++) {
      if (after.get(i).flags != 0) {
        visit(after.get(i).then);
        enqueueBeyondClone(action, after.get(i).then);
      }
    }
  }

  /**
   * After an instance's action has changed, queues the actions that wait for the whole clone. They
   * may depend on that one instance, so they can change even if the clone's own flags do not.
   */
  private void enqueueBeyondClone(Action part, Action end) {
    Resource instance = part.resource();
    Resource clone = end.resource();
    if (instance != null
        && clone != null
        && clone.isClone()
        && (instance.parent() == clone || (isLiveMember(instance) && instance.top() == clone))) {
      graph.after(end).forEach(link -> enqueue(link.then));
    }
  }

  /**
   * Whether this is a primitive in a live plan. If it belongs to a cloned group, its flag changes
   * go straight to the clone. The group would pass them on only if the group's own flags changed.
   */
  private boolean isLiveMember(Resource part) {
    return part.isPrimitive() && graph.actions.cluster().isForLivePlan();
  }

  private void update(Action then) {
    int was = relevant(then);
    int runnableBefore = 0;
    if (then.neededBefore() > 0) {
      flags.clear(then, Flags.RUNNABLE);
    }
    int known = graph.before(then).size();
    for (int i = known - 1; i >= 0; i--) {
      runnableBefore += follow(graph.before(then).get(i), runnableBefore);
    }
    // Also follow the links that the loop above has just added to this action.
    for (int i = known; i < graph.before(then).size(); i++) {
      runnableBefore += follow(graph.before(then).get(i), runnableBefore);
    }
    if (then.neededBefore() > 0 && relevant(then) != was) {
      spread(then, was);
    }
  }

  private int relevant(Action action) {
    return flags.of(action) & ~Flags.SHOWN;
  }

  /** Spreads changed flags. Revisits the action first, as a required start may need a stop. */
  private void spread(Action then, int was) {
    visit(then);
    blockIfLost(then, was);
    visitAfter(then);
  }

  /**
   * Applies a link to the flags of its two actions. Some actions need several runnable inputs, as
   * with {@code clone-min}. Returns 1 if this link supplies such an input, and otherwise 0.
   */
  private int follow(ActionLink link, int runnableBefore) {
    if (link.flags == 0) {
      return 0;
    }
    graph.countFollowed();
    Action first = link.first;
    Action then = link.then;
    Node firstNode = place(first);
    Node thenNode = place(then);
    if (link.has(OrderingRelation.IF_ON_SAME_NODE)
        && ActionFlagUpdater.apart(firstNode, thenNode)) {
      link.flags = 0;
      return 0;
    }
    if (first.resource() != null
        && link.has(OrderingRelation.THEN_CANCELS_FIRST)
        && !flags.has(then, Flags.OPTIONAL)) {
      flags.cancel(first);
    }
    Resource a = first.resource();
    Resource b = then.resource();
    if (a != null && b != null && a != b && !b.isWithin(a)) {
      first = collectives.awaited(first);
    }
    if (first != link.first) {
      if (graph.link(first, then, link.flags)) {
        link.flags = 0;
        enqueue(then);
      }
      return 0;
    }
    return followPlain(link, firstNode, thenNode, runnableBefore);
  }

  private int followPlain(
      ActionLink link, @Nullable Node firstNode, @Nullable Node thenNode, int runnableBefore) {
    Action first = link.first;
    Action then = link.then;
    int ownFirst = flags.of(first);
    int ownThen = flags.of(then);
    int firstFlags = collectives.flagsFor(first, thenNode);
    int thenFlags = collectives.flagsFor(then, firstNode);
    followParts(first, ownFirst);
    followParts(then, ownThen);
    int firstWas = relevant(first);
    int thenWas = relevant(then);
    int counted = apply(new Pair(first, then, firstFlags, thenFlags, link), runnableBefore);
    if (relevant(first) != firstWas) {
      visitAfter(first);
      visit(first);
    }
    if (then.neededBefore() == 0 && relevant(then) != thenWas) {
      spread(then, thenWas);
    }
    return counted;
  }

  /** If members or instances changed the flags of a collective's action, spreads that change. */
  private void followParts(Action action, int was) {
    if (flags.of(action) != was) {
      blockIfLost(action, was);
      enqueueAround(action);
    }
  }

  private void blockIfLost(Action action, int was) {
    if ((was & Flags.RUNNABLE) != 0 && !flags.has(action, Flags.RUNNABLE)) {
      blocking.blockDependents(action);
    }
  }

  private @Nullable Node place(Action action) {
    Resource resource = action.resource();
    if (resource != null && resource.isGroup() && action.is(Task.START)) {
      return graph.actions.assignment().location(resource);
    }
    return action.node();
  }

  private int apply(Pair pair, int runnableBefore) {
    ActionLink link = pair.link;
    Action first = link.first;
    Action then = link.then;
    Node node = then.node();
    if (link.has(OrderingRelation.FIRST_IMPLIES_SAME_NODE_THEN)) {
      link.flags &= ~Ordering.bits(OrderingRelation.FIRST_IMPLIES_SAME_NODE_THEN);
      link.flags |= Ordering.bits(OrderingRelation.FIRST_IMPLIES_THEN);
      node = first.node();
    }
    for (OrderingRelation relation : ON_RESOURCES) {
      if (link.has(relation)) {
        boolean onFirst = relation == OrderingRelation.THEN_IMPLIES_FIRST;
        applyTo(onFirst ? first.resource() : then.resource(), relation, pair, node);
      }
    }
    int counted = 0;
    if (link.has(OrderingRelation.MIN_RUNNABLE) && (pair.firstFlags & Flags.RUNNABLE) != 0) {
      counted = 1;
      if (then.neededBefore() > 0 && runnableBefore + 1 >= then.neededBefore()) {
        flags.set(then, Flags.RUNNABLE);
      }
    }
    if (link.has(OrderingRelation.FIRST_IMPLIES_THEN_GRAPHED)
        && flags.has(first, Flags.RUNNABLE)
        && (pair.firstFlags & Flags.OPTIONAL) == 0) {
      flags.set(then, Flags.SHOWN);
    }
    if (link.has(OrderingRelation.THEN_IMPLIES_FIRST_GRAPHED)
        && (pair.thenFlags & Flags.OPTIONAL) == 0) {
      flags.set(first, Flags.SHOWN);
    }
    if (link.has(OrderingRelation.NESTED_REMOTE_PROBE)
        && !flags.has(first, Flags.RUNNABLE)
        && isInactive(first.resource())) {
      // The container is stopped and cannot start, so its connection cannot be probed.
      graph.reasons.clearFlag(then, Flags.RUNNABLE, first);
    }
    if (impliesStop(link) && stuck(first)) {
      flags.clear(then, Flags.RUNNABLE);
    }
    return counted;
  }

  private static boolean isInactive(@Nullable Resource resource) {
    return resource == null || resource.status().running().isEmpty();
  }

  private static boolean impliesStop(ActionLink link) {
    return link.has(OrderingRelation.FIRST_IMPLIES_THEN)
        || link.has(OrderingRelation.THEN_IMPLIES_FIRST)
        || link.has(OrderingRelation.INTERMEDIATE_STOP);
  }

  private boolean stuck(Action first) {
    Resource resource = first.resource();
    return resource != null
        && first.is(Task.STOP)
        && resource.status().blocked()
        && !graph.actions.assignment().managed(resource)
        && !flags.has(first, Flags.RUNNABLE);
  }

  /**
   * Two ordered actions with their flags. A collective's flags are derived from its parts.
   *
   * @param link the link between these actions, or between their collectives
   */
  record Pair(Action first, Action then, int firstFlags, int thenFlags, ActionLink link) {

    Pair withThen(Action other) {
      return new Pair(first, other, firstFlags, thenFlags, link);
    }

    int relations() {
      return link.flags & ALL_ON_RESOURCES;
    }
  }

  void applyTo(
      @Nullable Resource resource, OrderingRelation relation, Pair pair, @Nullable Node node) {
    if (resource == null) {
      applyPlain(relation, pair);
      return;
    }
    switch (resource.kind()) {
      case PRIMITIVE -> applyOne(relation, pair);
      case GROUP -> {
        applyOne(relation, pair);
        for (Action part : collectives.withSameTask(pair.then, node)) {
          applyTo(part.resource(), relation, pair.withThen(part), node);
        }
      }
      case CLONE, BUNDLE -> {
        if (interleaving.applies(pair.first, pair.then)) {
          interleaving.apply(relation, pair, node);
        } else if (relation != OrderingRelation.ORDERED) {
          // ORDERED links skip this branch, since they change no flags. That saves time, because
          // every probe has such a link to the clone's start.
          applyOne(relation, pair);
          applyToInstances(relation, pair, node);
        }
      }
    }
  }

  private void applyToInstances(OrderingRelation relation, Pair pair, @Nullable Node node) {
    for (Action part : collectives.withSameTask(pair.then, node)) {
      if ((collectives.flags(part, node) & Flags.RUNNABLE) != 0) {
        applyTo(part.resource(), relation, pair.withThen(part), node);
      }
    }
  }

  private void applyPlain(OrderingRelation relation, Pair pair) {
    boolean firstNeeded = (pair.firstFlags & Flags.OPTIONAL) == 0;
    boolean firstPossible = (pair.firstFlags & Flags.RUNNABLE) != 0;
    switch (relation) {
      case FIRST_IMPLIES_THEN -> {
        if (firstNeeded) {
          graph.reasons.clearFlag(pair.then, Flags.OPTIONAL, pair.first);
        }
      }
      case THEN_IMPLIES_FIRST -> {
        if (firstNeeded) {
          graph.reasons.clearFlag(pair.first, Flags.RUNNABLE, pair.then);
        }
      }
      case UNRUNNABLE_FIRST_BLOCKS -> {
        if (!firstPossible) {
          graph.reasons.clearFlag(pair.then, Flags.RUNNABLE, pair.first);
        }
      }
      default -> {
        // No other relation affects an action without a resource, such as a fencing.
      }
    }
  }

  void applyOne(OrderingRelation relation, Pair pair) {
    int firstWas = flags.of(pair.first);
    int thenWas = flags.of(pair.then);
    effects.apply(relation, pair.first, pair.then, pair.firstFlags, pair.thenFlags);
    if (pair.then != pair.link.then && flags.of(pair.then) != thenWas) {
      partChanged(pair.then, thenWas);
    }
    if (pair.first != pair.link.first && flags.of(pair.first) != firstWas) {
      enqueueAround(pair.first);
    }
  }

  /**
   * Spreads the changed flags of a member's action to its successors and enclosing resources. This
   * happens at once, so that the next member sees whether this member restarts.
   */
  private void partChanged(Action part, int was) {
    blockIfLost(part, was);
    Resource resource = part.resource();
    for (Resource above = resource == null ? null : resource.parent();
        above != null;
        above = above.parent()) {
      for (Action action : graph.find(above, part.operation(), 0)) {
        enqueueAround(action);
      }
    }
    enqueueAround(part);
    visit(part);
  }

  void withdraw(Resource resource) {
    blocking.withdraw(resource);
  }
}

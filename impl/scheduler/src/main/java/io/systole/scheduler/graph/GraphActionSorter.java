package io.systole.scheduler.graph;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Sorts the actions of a graph as Pacemaker does. When several actions are ready at once, they
 * begin in this sequence; only an action's inputs make it wait. The list begins with each
 * resource's actions, in reverse order of creation. The actions of whole bundles and those without
 * a resource follow. The actions that a live plan adds come last.
 */
final class GraphActionSorter {

  private static final Comparator<Action> LATEST_FIRST =
      Comparator.comparingInt(Action::place).reversed();

  private final Actions actions;
  private final List<List<Action>> ofResource = new ArrayList<>();
  private final List<Action> sorted = new ArrayList<>();

  private GraphActionSorter(OrderedActions ordered) {
    this.actions = ordered.actions();
    int resources = actions.cluster().resources().size();
    for (int i = 0; i < resources; i++) {
      ofResource.add(new ArrayList<>());
    }
  }

  static List<Action> of(OrderedActions actions, List<Action> some) {
    Predicate<Action> ofLedger = one -> actions.isOwed(one) || actions.ledgerStep(one).isPresent();
    List<Action> sorted =
        new GraphActionSorter(actions).order(some.stream().filter(ofLedger.negate()).toList());
    some.stream().filter(ofLedger).forEach(sorted::add);
    return sorted;
  }

  private List<Action> order(List<Action> all) {
    List<Action> others = new ArrayList<>();
    for (int i = all.size() - 1; i >= 0; i--) {
      Action action = all.get(i);
      Resource resource = action.resource();
      if (resource == null || resource.isBundle()) {
        others.add(action);
      } else {
        ofResource.get(resource.index()).add(action);
      }
    }
    ofResource.forEach(own -> own.sort(LATEST_FIRST));
    actions.assignment().order().forEach(this::add);
    others.sort(LATEST_FIRST);
    sorted.addAll(others);
    return sorted;
  }

  private void add(Resource resource) {
    boolean partsFirst = resource.isClone();
    if (!partsFirst) {
      sorted.addAll(ofResource.get(resource.index()));
    }
    parts(resource).forEach(this::add);
    if (partsFirst) {
      sorted.addAll(ofResource.get(resource.index()));
    }
  }

  private List<Resource> parts(Resource resource) {
    if (!resource.isBundle()) {
      return actions.children(resource);
    }
    List<Resource> parts = new ArrayList<>();
    Resource content = resource.content();
    if (content != null) {
      parts.add(content);
    }
    for (BundleReplica replica : resource.replicas()) {
      parts.addAll(replica.outside());
    }
    return parts;
  }
}

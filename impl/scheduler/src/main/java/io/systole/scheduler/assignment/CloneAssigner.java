package io.systole.scheduler.assignment;

import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/** Spreads a clone's instances over the nodes, leaving those that run where they are. */
final class CloneAssigner {

  private final AssignmentBuilder assignment;
  private final Assigner assigner;
  private final Colocations colocations;
  private final ColocationScores colocationScores;
  private final InstanceRanking order;
  private final InstanceSpreader spreading;
  private final PromotionRule promotion;

  record ColocationInputs(
      Colocations colocations, ColocationScores colocationScores, ColocationApplier effect) {}

  CloneAssigner(
      AssignmentBuilder assignment,
      Assigner assigner,
      InstanceSpreader spreading,
      InstanceRanking order,
      ColocationInputs colocation) {
    this.assignment = assignment;
    this.assigner = assigner;
    this.colocations = colocation.colocations;
    this.colocationScores = colocation.colocationScores;
    this.order = order;
    this.spreading = spreading;
    this.promotion =
        new PromotionRule(assignment, colocations, colocationScores, colocation.effect, order);
  }

  @Nullable Node assign(Resource clone, @Nullable Node prefer, boolean stopIfNone) {
    int index = clone.index();
    if (!assignment.provisional(clone) || assignment.assigning[index]) {
      return null;
    }
    if (clone.promotable()) {
      promotion.addScores(clone);
    }
    assignment.assigning[index] = true;
    for (Colocation colocation : colocations.thisWith(clone)) {
      assigner.assign(colocation.primary(), prefer, stopIfNone);
    }
    for (Colocation colocation : colocations.withThis(clone)) {
      colocationScores.addDependent(colocation, clone);
    }
    assignment.show(clone);
    order.sort(clone);
    spreading.spread(clone, new InstanceSpreader.Limit(clone.cloneNodeMax(), clone.cloneMax()));
    if (clone.promotable()) {
      promotion.promote(clone);
    }
    assignment.provisional[index] = false;
    assignment.assigning[index] = false;
    return null;
  }
}

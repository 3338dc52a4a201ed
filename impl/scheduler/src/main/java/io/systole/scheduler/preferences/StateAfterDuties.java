package io.systole.scheduler.preferences;

import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import io.systole.cib.history.Duty;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;

/**
 * Predicts where a family's resources will be active and promoted once all its duties are done. The
 * prediction stays the same while the duties are carried out. Both maps have a primitive's name as
 * key, and node names in lower case as values.
 */
public record StateAfterDuties(
    SetMultimap<String, String> active, SetMultimap<String, String> promoted) {

  public static StateAfterDuties empty() {
    return new StateAfterDuties(table(), table());
  }

  static StateAfterDuties of(Families.Family family) {
    StateAfterDuties outcome = empty();
    for (Resource member : family.members()) {
      if (member.isPrimitive()) {
        member.status().running().stream()
            .filter(ScoresAndFailuresDigest::isUsable)
            .forEach(node -> outcome.add(member, node, member.status().role() == Role.PROMOTED));
      }
    }
    for (Duty.Kind task : Duty.Kind.values()) {
      family.duties().stream().filter(duty -> duty.task() == task).forEach(outcome::apply);
    }
    return outcome;
  }

  public boolean isActive(Resource primitive, Node node) {
    return active.containsEntry(primitive.nameOnNodes(), NodeName.key(node.name()));
  }

  public boolean isPromoted(Resource primitive, Node node) {
    return promoted.containsEntry(primitive.nameOnNodes(), NodeName.key(node.name()));
  }

  public void add(Resource primitive, Node node, boolean isPromoted) {
    active.put(primitive.nameOnNodes(), NodeName.key(node.name()));
    if (isPromoted) {
      promoted.put(primitive.nameOnNodes(), NodeName.key(node.name()));
    }
  }

  boolean includes(Duty duty) {
    return switch (duty.task()) {
      case START -> active.containsEntry(duty.resource(), duty.node().value());
      case PROMOTE -> promoted.containsEntry(duty.resource(), duty.node().value());
      case DEMOTE, STOP, MIGRATE, NOTIFY_DEMOTE, NOTIFY_STOP, FENCE, CLEAR, RESIGN, HOLD, REVIEW ->
          true;
    };
  }

  private void apply(Duty duty) {
    String node = duty.node().value();
    switch (duty.task()) {
      case DEMOTE -> promoted.remove(duty.resource(), node);
      case STOP -> {
        promoted.remove(duty.resource(), node);
        active.remove(duty.resource(), node);
      }
      case START -> active.put(duty.resource(), node);
      case PROMOTE -> promoted.put(duty.resource(), node);
      case MIGRATE, NOTIFY_DEMOTE, NOTIFY_STOP, FENCE, CLEAR, RESIGN, HOLD, REVIEW -> {}
    }
  }

  private static SetMultimap<String, String> table() {
    return MultimapBuilder.treeKeys().treeSetValues().build();
  }
}

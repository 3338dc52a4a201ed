package io.systole.scheduler.why;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.actions.ActionReason.Simple;
import io.systole.scheduler.state.Resource;
import java.util.List;

/** Puts the reasons of actions into plain sentences. */
final class ReasonText {

  private ReasonText() {}

  static String plain(ActionReason reason) {
    return switch (reason) {
      case Simple.NO_NODE -> "no node can run it";
      case Simple.NO_QUORUM ->
          "this part of the cluster has no quorum, and no-quorum-policy forbids it";
      case Simple.QUORUM_FREEZE ->
          "this part of the cluster has no quorum, and no-quorum-policy is freeze";
      case Simple.DEFINITION_CHANGED -> "its parameters have changed since it was started";
      case Simple.MULTIPLY_ACTIVE -> "it is active on more nodes than one";
      case Simple.OWED -> "a recovery that has begun still owes this step";
      case Simple.NONE -> "";
      case ActionReason.Ordered ordered -> ordered(ordered);
      case ActionReason.Colocated(Resource primary) ->
          "it must be together with " + primary.id() + ", which cannot be started";
      case ActionReason.Described(String text) -> text;
    };
  }

  private static String ordered(ActionReason.Ordered reason) {
    Resource resource = reason.resource();
    if (resource == null) {
      String step = "it depends on " + stepOfCluster(reason.operation());
      return reason.consequence() == ActionReason.Consequence.UNRUNNABLE
          ? step + ", which is not possible"
          : step;
    }
    String about = resource.id();
    String done = done(reason.operation());
    return switch (reason.consequence()) {
      case REQUIRED -> about + " is " + done + ", and it depends on that";
      case UNRUNNABLE -> about + " cannot be " + done;
      case UNMIGRATABLE -> about + " cannot be moved without being " + done;
    };
  }

  private static String stepOfCluster(String operation) {
    return switch (Task.of(operation)) {
      case FENCE -> "the fencing or unfencing of a node";
      case SHUTDOWN -> "the shutdown of a node";
      default -> "an action of other resources (" + operation + ")";
    };
  }

  private static String done(String operation) {
    return switch (Task.of(operation)) {
      case START, STARTED -> "started";
      case STOP, STOPPED -> "stopped";
      case PROMOTE, PROMOTED -> "promoted";
      case DEMOTE, DEMOTED -> "demoted";
      case MONITOR -> "probed";
      default -> "done (" + operation + ")";
    };
  }

  /** Names in a sentence: {@code a}, {@code a and b}, {@code a, b and c}. */
  static String list(List<String> names) {
    if (names.size() < 2) {
      return String.join("", names);
    }
    return String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }
}

package io.systole.scheduler.actions;

import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/** Why an action is needed or cannot be done. */
public sealed interface ActionReason {

  /** The reason in Pacemaker's words, such as {@code required rsc1 start}. Scripts compare them. */
  String text();

  /** A reason that refers to no other resource or action. */
  enum Simple implements ActionReason {
    NONE(""),
    NO_NODE("node availability"),
    NO_QUORUM("no quorum"),
    QUORUM_FREEZE("quorum freeze"),
    DEFINITION_CHANGED("resource definition change"),
    MULTIPLY_ACTIVE("being multiply active"),
    OWED("a recovery that has begun");

    private final String text;

    Simple(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }
  }

  /** The effect of one action on another that is ordered with it. */
  enum Consequence {
    REQUIRED("required"),
    UNRUNNABLE("unrunnable"),
    UNMIGRATABLE("unmigrateable");

    private final String word;

    Consequence(String word) {
      this.word = word;
    }
  }

  /**
   * Another action is the cause.
   *
   * @param resource the resource of the other action; null for an action of a node
   */
  record Ordered(Consequence consequence, @Nullable Resource resource, String operation)
      implements ActionReason {
    @Override
    public String text() {
      return consequence.word + " " + (resource == null ? "" : resource.id() + " ") + operation;
    }
  }

  /** The resource is colocated with the given resource, which cannot be started. */
  record Colocated(Resource primary) implements ActionReason {
    @Override
    public String text() {
      return "colocation with " + primary.id();
    }
  }

  /** The reason for a fencing, an unfencing or the clearing of a fail count. It is only shown. */
  record Described(String text) implements ActionReason {}
}

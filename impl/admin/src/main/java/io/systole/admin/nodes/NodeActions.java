package io.systole.admin.nodes;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.GoalState;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.SetNodeAttributes;
import io.systole.admin.edits.TemporaryStop;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Standby and maintenance of a node. */
public final class NodeActions {

  public static final String STANDBY = "standby";
  public static final String MAINTENANCE = "maintenance";

  private NodeActions() {}

  /**
   * Returns an action that sets a permanent node attribute, and removes its transient value.
   * Setting {@code standby} to false also ends a standby caused by repeated fencing or a software
   * update. The action returns the node's name as the CIB spells it.
   */
  public static Action<String> set(String node, String attribute, boolean on) {
    return target -> {
      Element cib = target.cib();
      String name = CibFragments.knownNode(cib, node);
      boolean lifts = attribute.equals(STANDBY) && !on && isHeld(cib, name);
      target.merge(
          edit(name, attribute, Boolean.toString(on))
              .edited(target, lifts ? withoutHold(cib) : cib));
      if (attribute.equals(STANDBY) && on) {
        target.expect(GoalState.empty(name));
      }
      String id = CibFragments.node(cib, name).orElseThrow().id();
      for (String passing :
          attribute.equals(STANDBY) && !on
              ? List.of(attribute, "fencing-hold")
              : List.of(attribute)) {
        if (CibFragments.isSetUntilReboot(cib, id, passing)) {
          target.access().setTransient(name, passing, Optional.empty());
        }
      }
      return name;
    };
  }

  /**
   * Puts a node in a temporary standby for a software update, until the session ends. Only one node
   * at a time can have this standby, so any other node loses it.
   *
   * <p>Also sets the node's permanent attribute {@code standby} to false. An interrupted update by
   * an older Systole version can leave that attribute true, and the node would never run resources
   * again.
   */
  public static Action<String> holdInStandby(String node) {
    return target -> {
      Draft draft = new Draft(withoutHold(target.cib()), Optional.empty());
      edit(node, STANDBY, "false").edit(draft);
      TemporaryStop.standby(draft, node);
      target.holdForSession(draft.cib());
      return node;
    };
  }

  /** Ends {@link #holdInStandby}. A standby that an administrator has set meanwhile stays. */
  public static Action<String> releaseFromStandby(String node) {
    return target -> {
      target.merge(withoutHold(target.cib()));
      return node;
    };
  }

  static boolean isInStandby(Element cib, String node) {
    Node found = Services.present(withoutHold(cib)).node(node);
    return found != null && found.standby();
  }

  private static boolean isHeld(Element cib, String node) {
    return CibFragments.node(cib, node).stream()
        .flatMap(Element::descendants)
        .anyMatch(one -> one.id().equals(TemporaryStop.STANDBY));
  }

  private static Element withoutHold(Element cib) {
    return TemporaryChanges.undone(cib, TemporaryStop.STANDBY::equals);
  }

  /** An action that can only be previewed: it simulates that the node requests its shutdown. */
  public static Action<String> asIfStopping(String node) {
    return target -> {
      String name = CibFragments.knownNode(target.cib(), node);
      target.call(
          () -> {
            throw new IllegalStateException("this action is for previews");
          },
          CibFragments.transientAttribute(target.cib(), name, "shutdown", Optional.of("1")));
      return name;
    };
  }

  public static Element withAttribute(Element cib, String node, String name, String value)
      throws AdminException {
    Draft draft = new Draft(cib, Optional.empty());
    edit(node, name, value).edit(draft);
    return draft.cib();
  }

  private static SetNodeAttributes edit(String node, String name, String value) {
    return new SetNodeAttributes(node, ImmutableMap.of(name, value), ImmutableMap.of());
  }
}

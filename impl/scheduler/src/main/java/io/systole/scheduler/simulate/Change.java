package io.systole.scheduler.simulate;

import com.google.common.base.Strings;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.List;
import java.util.Locale;

/** One line of the transition summary: the planned change of a resource or a node. */
public sealed interface Change {

  String text(Widths widths);

  /** The change as a sentence, such as "Stop web on node1 because ...". */
  default String plainText() {
    return text(new Widths(0, 0));
  }

  Element xml();

  record Widths(int resource, int details) {

    private static final int LEAST = 5;
    private static final int GAP = 2;

    public static Widths of(List<Change> changes) {
      int resource = LEAST;
      int details = LEAST;
      for (Change change : changes) {
        if (change instanceof OfResource r) {
          int length = r.resource.length();
          resource = length > resource ? length + GAP : resource;
          details = Math.max(details, r.details().length());
        }
      }
      return new Widths(resource, details);
    }
  }

  /**
   * The fencing of a node.
   *
   * @param action the fencing action, such as {@code reboot}
   * @param container the resource that runs a guest node, or the empty string
   */
  record OfNode(String action, String node, String container, String reason) implements Change {

    private String task() {
      return "Fence (" + action + ")";
    }

    private String target() {
      return container.isEmpty() ? node : node + " (resource: " + container + ")";
    }

    @Override
    public String text(Widths widths) {
      return task() + " " + target() + (reason.isEmpty() ? "" : " '" + reason + "'");
    }

    @Override
    public Element xml() {
      Element.Builder xml =
          Element.builder("node_action").attributes("task", task(), "node", target());
      return (reason.isEmpty() ? xml : xml.attribute("reason", reason)).build();
    }
  }

  /**
   * A planned change of a resource.
   *
   * @param name the resource's id without the number of an anonymous instance
   * @param from the current node, or the empty string
   * @param to the planned node, or the empty string
   * @param reason the reason in plain words, or the empty string
   */
  record OfResource(
      String verb,
      String resource,
      String name,
      String from,
      String to,
      Role role,
      Role nextRole,
      String reason,
      boolean blocked)
      implements Change {

    /** Describes the nodes and, if needed, the roles of the change: {@code node1 -> node2}. */
    String details() {
      boolean sameRole = role == nextRole;
      boolean sameNode = !from.isEmpty() && from.equals(to);
      if (from.isEmpty()) {
        return nextRole == Role.PROMOTED ? role.text() + " -> " + nextRole.text() + " " + to : to;
      }
      boolean named = role == Role.PROMOTED || role == Role.UNPROMOTED;
      if (to.isEmpty() || (sameRole && sameNode)) {
        return named ? role.text() + " " + from : from;
      }
      if (sameRole) {
        return from + " -> " + to + (named ? " " + role.text() : "");
      }
      if (sameNode) {
        return role.text() + " -> " + nextRole.text() + " " + from;
      }
      return role.text() + " " + from + " -> " + nextRole.text() + " " + to;
    }

    @Override
    public String text(Widths widths) {
      StringBuilder line = new StringBuilder();
      line.append(Strings.padEnd(verb, 8, ' ')).append("   ");
      line.append(Strings.padEnd(resource, widths.resource(), ' ')).append("   ( ");
      line.append(Strings.padStart(details(), widths.details(), ' ')).append(" )");
      if (!reason.isEmpty()) {
        line.append("  due to ").append(reason).append(blocked ? " (blocked)" : "");
      } else if (blocked) {
        line.append("  blocked");
      }
      return line.toString();
    }

    @Override
    public String plainText() {
      return deed()
          + (reason.isEmpty() ? "" : " because " + reason)
          + (blocked ? " (blocked)" : "");
    }

    /** The change as text: "Move web from node1 to node2", "Recover db on node1 (promoted)". */
    public String deed() {
      boolean moves = !from.isEmpty() && !to.isEmpty() && !from.equals(to);
      boolean promoted =
          (to.isEmpty() ? role : nextRole) == Role.PROMOTED && !verb.matches("(?i).*mote");
      return verb
          + " "
          + name
          + (moves ? " from " + from + " to " + to : " on " + (to.isEmpty() ? from : to))
          + (promoted ? " (promoted)" : "");
    }

    public OfResource because(String other) {
      return new OfResource(verb, resource, name, from, to, role, nextRole, other, blocked);
    }

    @Override
    public Element xml() {
      Element.Builder xml = Element.builder("rsc_action");
      xml.attributes("action", verb.toLowerCase(Locale.ROOT), "resource", resource);
      boolean roles = role == Role.PROMOTED || nextRole == Role.PROMOTED;
      if (roles) {
        xml.attributes("role", role.text(), "next-role", nextRole.text());
      }
      boolean moves = !from.isEmpty() && !to.isEmpty() && !from.equals(to);
      if (moves) {
        xml.attributes("source", from, "dest", to);
      } else {
        xml.attribute("node", from.isEmpty() ? to : from);
      }
      if (!reason.isEmpty()) {
        xml.attribute("reason", reason);
      }
      if (blocked) {
        xml.attribute("blocked", "true");
      }
      return xml.build();
    }
  }
}

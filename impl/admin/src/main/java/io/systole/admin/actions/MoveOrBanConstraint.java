package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.RoleSpelling;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * The location constraint that a move or ban command creates. Its id is the same as in Pacemaker.
 *
 * @param promoted whether the constraint applies only to the promoted role
 * @param until the time at which the constraint expires, in the date format of rules
 */
public record MoveOrBanConstraint(
    boolean ban, String resource, String node, boolean promoted, Optional<String> until) {

  /** A constraint that never expires and is not limited to the promoted role. */
  public static MoveOrBanConstraint lasting(boolean ban, String resource, String node) {
    return new MoveOrBanConstraint(ban, resource, node, false, Optional.empty());
  }

  /** Formats a time as the expiry date of a constraint. */
  public static String end(Instant moment) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'", Locale.ROOT)
        .format(moment.atOffset(ZoneOffset.UTC));
  }

  public String id() {
    return ban ? "cli-ban-" + resource + "-on-" + node : "cli-prefer-" + resource;
  }

  /** Creates or replaces this constraint. A move to a node first lifts a ban on that node. */
  public void make(CibAccess access, Element cib) throws AdminException {
    String opposed = lasting(true, resource, node).id();
    if (!ban && isThere(cib, opposed)) {
      access.edit(removal(opposed));
    }
    boolean replaces = isThere(cib, id());
    if (replaces && !ban && !access.isLive()) {
      // For a CIB file, delete and then create the constraint, as Pacemaker does. A live cluster
      // skips this branch, because it would react to the deletion.
      access.edit(removal(id()));
      replaces = false;
    }
    access.edit(
        Element.of(replaces ? "replace" : "create", "section", "constraints")
            .plus(RoleSpelling.forSchemaOf(cib, element())));
  }

  public static Element removal(String id) {
    return Element.of("delete", "section", "constraints")
        .plus(Element.of("rsc_location", "id", id));
  }

  private static boolean isThere(Element cib, String id) {
    return CibFragments.locations(cib).anyMatch(known -> known.id().equals(id));
  }

  Element element() {
    String score = ban ? "-INFINITY" : "INFINITY";
    Element location =
        Element.of(
            "rsc_location", "id", id(), "rsc", resource, "role", promoted ? "Promoted" : "Started");
    if (until.isEmpty()) {
      return location.with("node", node).with("score", score);
    }
    Element where =
        Element.builder("expression")
            .attribute("id", part("expr"))
            .attributes("attribute", "#uname", "operation", "eq", "value", node, "type", "string")
            .build();
    Element when =
        Element.of(
            "date_expression",
            "id",
            part(ban ? "lifetime" : "lifetime-end"),
            "operation",
            "lt",
            "end",
            until.get());
    return location.plus(
        Element.of("rule", "id", part("rule"), "score", score, "boolean-op", "and")
            .plus(where)
            .plus(when));
  }

  private String part(String name) {
    return ban ? id() + "-" + name : "cli-prefer-" + name + "-" + resource;
  }
}

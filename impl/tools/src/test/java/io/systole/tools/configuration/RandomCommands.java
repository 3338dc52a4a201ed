package io.systole.tools.configuration;

import java.util.List;
import java.util.Random;

/** Draws the commands of an administrator. Some of them are refused. */
final class RandomCommands {

  private static final List<String> NAMES =
      List.of("a", "b", "c", "d", "e", "g", "h", "a-clone", "g-clone", "pdu", "with");
  private static final List<String> TEXTS =
      List.of(
          "1",
          "two words",
          "it's",
          "\"q\"",
          "$HOME `x`",
          "-n",
          "a=b",
          "<&>",
          "grün",
          "line\nbreak",
          "\\",
          "#",
          "");

  private final Random random;

  RandomCommands(long seed) {
    this.random = new Random(seed);
  }

  List<String> next() {
    String node = one(List.of("node1", "node2"));
    String score = "score=" + one(List.of("0", "50", "-7", "INFINITY", "-INFINITY"));
    int kind = random.nextInt(29);
    return kind < 11 ? ofResources(kind, node) : ofTheRest(kind, node, score);
  }

  private List<String> ofResources(int kind, String node) {
    return switch (kind) {
      case 0, 1 -> List.of("resource", "create", name(), "ocf:heartbeat:Dummy", "fake=" + text());
      case 2, 3 ->
          List.of(
              "resource",
              "create",
              name(),
              "ocf:heartbeat:Dummy",
              "--group",
              name(),
              "--meta",
              "note=" + text());
      case 4 ->
          List.of(
              "resource",
              "create",
              name(),
              "ocf:heartbeat:redis",
              one(List.of("--promotable", "--clone")));
      case 5 -> List.of("resource", "create", "pdu", "stonith:fence_apc", "password=" + text());
      case 6 ->
          List.of(
              "resource",
              "update",
              name(),
              "state=" + text(),
              "--utilization",
              "cpu=" + random.nextInt(4),
              "--force");
      case 7 ->
          List.of(
              "resource",
              "update",
              name(),
              "--add-op",
              "monitor interval=" + (11 + random.nextInt(99)) + " OCF_CHECK_LEVEL=10");
      case 8 ->
          List.of(
              "resource",
              one(List.of("stop", "start", "unmanage", "delete", "ungroup", "clone", "unclone")),
              name());
      case 9 -> List.of("resource", one(List.of("group", "rename")), name(), name());
      default -> List.of("resource", one(List.of("move", "ban")), name(), node);
    };
  }

  private List<String> ofTheRest(int kind, String node, String score) {
    return switch (kind) {
      case 11 -> List.of("constraint", "add", "location", name(), node, score);
      case 12 ->
          List.of(
              "constraint",
              "add",
              "location",
              name(),
              "--rule",
              "site eq east and defined up",
              score);
      case 13 -> List.of("constraint", "add", "colocation", name(), name(), score);
      case 14 -> List.of("constraint", "add", "order", name(), name(), "kind=Optional");
      case 15 -> List.of("constraint", "add", "order", name(), "then", name(), "then", name());
      case 16 -> List.of("constraint", "add", "ticket", name(), "site");
      case 17 ->
          List.of(
              "options",
              "set",
              one(
                  List.of(
                      "stonith-enabled=false",
                      "batch-limit=3",
                      "no-quorum-policy=freeze",
                      "note=" + text())),
              "--force");
      case 18 ->
          List.of(
              "options", "set", "--resource-defaults", "resource-stickiness=" + random.nextInt(9));
      case 19 ->
          List.of("options", "set", "--operation-defaults", "timeout=" + (1 + random.nextInt(9)));
      case 20 -> List.of("node", "attribute", node, "site=" + text(), "--utilization", "cpu=8");
      case 21 ->
          List.of(
              "fence-level",
              "add",
              one(List.of(node, "site=east")),
              "" + (1 + random.nextInt(3)),
              "pdu");
      case 22 ->
          List.of("alert", "create", "alert-" + name(), "/bin/true", "--recipient=" + text());
      case 23 ->
          List.of(
              "constraint",
              "add",
              "location",
              name(),
              "--rule",
              "defined up",
              "score-attribute=up");
      case 24 -> List.of("constraint", "update", "location-" + name(), score, "--rule", "up gt 0");
      case 25 -> List.of("tag", "set", "tag-" + name(), name(), name());
      case 26 ->
          List.of(
              "acl",
              "role",
              "role",
              "read=/cib",
              one(List.of("deny=//op[@name='a b']", "write=id:" + name())));
      case 27 ->
          List.of(
              "acl", one(List.of("user", "group")), one(List.of("a", "bob", "1st", "x@Y")), "role");
      default -> List.of("cib", "put", "tags", "<tag id='t'><obj_ref id='" + name() + "'/></tag>");
    };
  }

  private String name() {
    return one(NAMES);
  }

  private String text() {
    return one(TEXTS);
  }

  private String one(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps resources stopped while an administrator's command works on them. The cluster undoes the
 * stop if the command's process dies. A command can also hang, so the stop expires at {@code end}.
 */
public record TemporaryStop(Instant end) {

  private static final String PREFIX = TemporaryChanges.PREFIX;

  /**
   * The id of the attribute set that {@link #standby} adds: "cli-restart--standby". With a single
   * hyphen, it would clash with the id of a temporary stop of a resource named "standby".
   */
  public static final String STANDBY = PREFIX + "-standby";

  /** Bans a resource from one node or from all. Banning a cloned resource bans its whole clone. */
  public void ban(Draft draft, String id, Optional<String> node) {
    String own = draft.freeId(PREFIX + id);
    Element rule = rule(own, "-INFINITY");
    if (node.isPresent()) {
      rule = rule.plus(onNode(own, node.get()));
    }
    draft.put(
        Draft.CONSTRAINTS,
        Element.of("rsc_location", "id", own, "rsc", id).plus(draft.withFreeIds(rule)));
  }

  /**
   * Bans the promoted role of a clone from some nodes. The other nodes get no extra score, so the
   * agent still decides whether one of them may be promoted.
   */
  public void banPromotion(Draft draft, String id, List<String> nodes) {
    String own = draft.freeId(PREFIX + id + "-promoted");
    Element anyOf =
        Element.of("rule", "id", own + "-nodes", "score", "0", "boolean-op", "or")
            .withChildren(nodes.stream().map(node -> onNode(own, node)).toList());
    draft.put(
        Draft.CONSTRAINTS,
        Element.of("rsc_location", "id", own, "rsc", id, "role", "Promoted")
            .plus(draft.withFreeIds(rule(own, "-INFINITY").plus(anyOf))));
  }

  /** Stops just one primitive of a cloned group or bundle, by a temporary target role. */
  public void disable(Draft draft, String id) throws AdminException {
    Element set = stopped(id, List.of(rule(PREFIX + id, "0")));
    draft.replaceResource(id, List.of(draft.resource(id).plus(draft.withFreeIds(set))));
  }

  /**
   * Stops some members of a group by moving them into a temporary group. The real group keeps
   * running, so resources ordered after it need not stop. If the real group is cloned, the
   * temporary group is cloned too. This stop has no time limit, because the members must never
   * start outside their real group.
   */
  public static void setAside(Draft draft, List<String> ids) throws AdminException {
    List<Element> around = draft.path(ids.getFirst()).reversed();
    List<Element> content = new ArrayList<>();
    for (String id : ids) {
      content.add(draft.resource(id).plus(draft.withFreeIds(stopped(id, List.of()))));
    }
    for (Element container : around.subList(1, around.size())) {
      // The temporary group or clone needs the real one's settings, so it refers to them by id-ref.
      // A copy could expose values that access lists hide.
      Stream<Element> sets =
          container.children().stream()
              .filter(one -> !CibFragments.isResource(one))
              .map(set -> Element.of(set.name(), "id-ref", set.attribute("id-ref", set.id())));
      content =
          List.of(
              Element.of(container.name(), "id", draft.freeId(PREFIX + container.id()))
                  .with(TemporaryChanges.ORIGINAL, container.id())
                  .withChildren(Stream.concat(sets, content.stream()).toList()));
    }
    ids.forEach(id -> draft.replaceResource(id, List.of()));
    draft.put(Draft.RESOURCES, content.getFirst());
  }

  /** Puts a node in standby. This never expires, as a software update may take any time. */
  public static void standby(Draft draft, String node) throws AdminException {
    Element pair = NvPair.of(STANDBY + "-on", "standby", "true");
    Element set =
        Element.of(
            SetKind.PARAMETERS.tag(), "id", STANDBY, "score", Integer.toString(Score.INFINITY));
    draft.put("nodes", draft.node(node).plus(set.plus(pair)));
  }

  /**
   * Removes the bans and target roles by which commands keep a resource or its members stopped.
   * Returns the ids of the removed XML elements.
   */
  public static List<String> lift(Draft draft, String id) throws AdminException {
    List<String> lifted = new ArrayList<>();
    if (draft.resource(id).is("primitive")) {
      regroup(draft, draft.path(id).getFirst()).ifPresent(lifted::add);
    }
    for (Element part :
        draft.resource(id).descendants().filter(CibFragments::isResource).toList()) {
      for (Element ban : draft.objects(Draft.CONSTRAINTS)) {
        if (isStop(ban) && ban.attribute("rsc", "").equals(part.id())) {
          draft.remove(Draft.CONSTRAINTS, ban);
          lifted.add(ban.id());
        }
      }
      if (lifted.addAll(
          part.children().stream().filter(TemporaryStop::isStop).map(Element::id).toList())) {
        draft.replaceResource(part.id(), List.of(part.withoutChildren(TemporaryStop::isStop)));
      }
    }
    return lifted;
  }

  /** Moves a temporary group's members back to their real group. Returns the temporary id. */
  private static Optional<String> regroup(Draft draft, Element top) {
    Element undone = TemporaryChanges.undone(draft.cib(), top.id()::equals);
    if (undone.equals(draft.cib())) {
      return Optional.empty();
    }
    draft.remove(Draft.RESOURCES, top);
    new Draft(undone, Optional.empty())
        .objects(Draft.RESOURCES)
        .forEach(resource -> draft.put(Draft.RESOURCES, resource));
    return Optional.of(top.id());
  }

  private static boolean isStop(Element element) {
    return TemporaryChanges.isTemporary(element) && !CibFragments.isResource(element);
  }

  private static Element onNode(String owner, String node) {
    return Element.of(
        "expression",
        "id",
        owner + "-node",
        "attribute",
        "#uname",
        "operation",
        "eq",
        "value",
        node);
  }

  private Element rule(String owner, String score) {
    return Element.of("rule", "id", owner + "-rule", "score", score)
        .plus(
            Element.of(
                "date_expression", "id", owner + "-end", "operation", "lt", "end", end.toString()));
  }

  private static Element stopped(String id, List<Element> rules) {
    return Element.of(
            SetKind.OPTIONS.tag(), "id", PREFIX + id, "score", Integer.toString(Score.INFINITY))
        .withChildren(rules)
        .plus(NvPair.of(PREFIX + id + "-role", "target-role", "Stopped"));
  }

  /** Creates a stop that expires after {@code wait} plus one second. */
  public static TemporaryStop lasting(long nowEpochSeconds, Duration wait) {
    return new TemporaryStop(Instant.ofEpochSecond(nowEpochSeconds + 1 + wait.toSeconds()));
  }
}

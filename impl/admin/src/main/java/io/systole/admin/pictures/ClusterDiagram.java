package io.systole.admin.pictures;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import io.systole.admin.AdminException;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.ClusterStatus.Role;
import io.systole.admin.status.Dependency;
import io.systole.admin.status.ResourceGraph;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws resources as boxes with their nodes and locations, and other constraints as arrows. */
public final class ClusterDiagram {

  private static final String REMEDY = "Draw a part of it: systole diagram RESOURCE";

  /** Limits the rows of a box. Further rows are summed up as "and 3 more". */
  private static final int MAX_ROWS = 40;

  private static final int MAX_NOTES = 6;
  private static final int MAX_NAMES = 4;
  private static final int MAX_NODES = 64;
  private static final int LEAST_WIDTH = 640;
  private static final int GAP = 8;

  private final ResourceGraph graph;
  private final ImmutableMap<String, String> tops;

  private ClusterDiagram(ResourceGraph graph) {
    this.graph = graph;
    this.tops = graph.outermost();
  }

  public static Element of(ResourceGraph graph) throws AdminException {
    return new ClusterDiagram(graph).draw();
  }

  private Element draw() throws AdminException {
    GraphLayout.requireSize(graph.resources().size(), 0, REMEDY);
    List<Box> boxes = graph.resources().stream().map(this::box).toList();
    List<Arrow> arrows = arrows();
    GraphLayout.Drawing drawing = GraphLayout.of(boxes, arrows, GraphLayout.Flow.RIGHT, REMEDY);
    GraphLayout.Drawing nodes = nodes(Math.max(LEAST_WIDTH, drawing.size().width()));
    double top = graph.nodes().isEmpty() ? Svg.MARGIN / 2.0 : nodes.size().height() + Svg.MARGIN;
    double width = Math.max(nodes.size().width(), drawing.size().width());
    List<Element> parts = new ArrayList<>(nodes.parts());
    parts.add(Svg.rule(0, top - Svg.MARGIN / 2.0, width, top - Svg.MARGIN / 2.0));
    parts.add(Svg.moved(0, top, drawing.parts()));
    String subtitle =
        arrows.isEmpty()
            ? "No constraint links two of these resources."
            : "An arrow leads to the dependent resource. A dashed one is not mandatory.";
    return Svg.picture(
        "Resources and constraints",
        subtitle,
        new Svg.Size(width, top + drawing.size().height()),
        parts);
  }

  private GraphLayout.Drawing nodes(double mostWidth) {
    List<Box> boxes = new ArrayList<>();
    for (ClusterStatus.Node node : Iterables.limit(graph.nodes(), MAX_NODES)) {
      StateColor tone =
          switch (node.condition()) {
            case ONLINE -> StateColor.GOOD;
            case PENDING -> StateColor.CHANGING;
            case STANDBY, MAINTENANCE -> StateColor.WARNING;
            case UNCLEAN, OFFLINE, UNKNOWN -> StateColor.DOWN;
          };
      boxes.add(
          new Box(node.name(), node.name(), node.condition().word(), tone, List.of(), List.of()));
    }
    if (graph.nodes().size() > MAX_NODES) {
      boxes.add(
          new Box(
              "",
              more(graph.nodes().size() - MAX_NODES),
              "",
              StateColor.NEUTRAL,
              List.of(),
              List.of()));
    }
    List<Element> parts = new ArrayList<>();
    Svg.Size size = new Svg.Size(0, 0);
    double x = 0;
    double y = 0;
    for (Box box : boxes) {
      if (x > 0 && x + box.width() > mostWidth) {
        x = 0;
        y += box.height() + GAP;
      }
      parts.add(box.draw(x, y));
      size = new Svg.Size(Math.max(size.width(), x + box.width()), y + box.height());
      x += box.width() + GAP;
    }
    return new GraphLayout.Drawing(size, parts);
  }

  private Box box(Resource top) {
    List<Resource> primitives = new ArrayList<>(top.primitives());
    if (top.kind().equals("bundle")) {
      primitives.addFirst(top);
    }
    List<Box.Row> rows = primitives.stream().limit(MAX_ROWS).map(one -> row(one, top)).toList();
    List<String> notes = new ArrayList<>(brief(locations(top), MAX_NOTES));
    if (primitives.size() > MAX_ROWS) {
      notes.addFirst(more(primitives.size() - MAX_ROWS));
    }
    boolean down = rows.stream().anyMatch(row -> row.tone() == StateColor.DOWN);
    String remark = top.agent().isEmpty() ? top.kind() : top.agent();
    return new Box(
        top.id(), top.id(), remark, down ? StateColor.DOWN : StateColor.NEUTRAL, rows, notes);
  }

  private static Box.Row row(Resource primitive, Resource top) {
    String own = top.kind().equals("bundle") ? "containers" : "";
    String name = primitive.id().equals(top.id()) ? own : primitive.id();
    if (primitive.active().isEmpty() && !primitive.states().isEmpty()) {
      List<String> states =
          primitive.states().entrySet().stream()
              .map(one -> one.getValue() + " on " + one.getKey())
              .toList();
      StateColor tone = primitive.uncleanOn().isEmpty() ? StateColor.CHANGING : StateColor.DOWN;
      return new Box.Row(primitive.id(), name, String.join(", ", brief(states, MAX_NOTES)), tone);
    }
    if (primitive.active().isEmpty()) {
      return primitive.wanted().filter("Stopped"::equalsIgnoreCase).isPresent()
          ? new Box.Row(primitive.id(), name, "Stopped (disabled)", StateColor.NEUTRAL)
          : new Box.Row(primitive.id(), name, "Stopped", StateColor.DOWN);
    }
    Map<Role, List<String>> nodes = new EnumMap<>(Role.class);
    primitive
        .active()
        .forEach((node, role) -> nodes.computeIfAbsent(role, _ -> new ArrayList<>()).add(node));
    String state =
        nodes.entrySet().stream()
            .map(one -> one.getKey().word() + " " + names(one.getValue()))
            .collect(Collectors.joining("; "));
    return new Box.Row(
        primitive.id(),
        name,
        state,
        nodes.containsKey(Role.FAILED) ? StateColor.DOWN : StateColor.GOOD);
  }

  private List<String> locations(Resource top) {
    SetMultimap<String, String> nodes = MultimapBuilder.linkedHashKeys().treeSetValues().build();
    for (ResourceGraph.Location one : graph.locations()) {
      if (top.id().equals(tops.get(one.resource())) && one.score() != 0) {
        String who =
            (one.resource().equals(top.id()) ? "" : one.resource() + ": ")
                + (one.promoted() ? "promoted: " : "");
        nodes.put(who + wish(one.score()), one.node());
      }
    }
    return nodes.asMap().entrySet().stream()
        .map(one -> one.getKey() + " " + names(List.copyOf(one.getValue())))
        .toList();
  }

  private static String wish(int score) {
    if (score <= -Score.INFINITY) {
      return "never on";
    }
    return "score " + (score > 0 ? "+" : "") + Score.text(score) + " on";
  }

  /**
   * Builds one arrow for all constraints between the same two resources. A colocation in the
   * opposite direction of an ordering shares the ordering's arrow, so that no loop is drawn.
   */
  private List<Arrow> arrows() {
    Map<List<Arrow.End>, List<Dependency>> shared = new LinkedHashMap<>();
    for (Dependency one : graph.dependencies()) {
      String from = tops.get(one.primary());
      String to = tops.get(one.dependent());
      if (from != null && to != null) {
        List<Arrow.End> ends =
            List.of(new Arrow.End(from, one.primary()), new Arrow.End(to, one.dependent()));
        boolean joins =
            one.kind() == Dependency.Kind.COLOCATION && shared.containsKey(ends.reversed());
        shared.computeIfAbsent(joins ? ends.reversed() : ends, _ -> new ArrayList<>()).add(one);
      }
    }
    List<Arrow> arrows = new ArrayList<>();
    shared.forEach((ends, all) ->
        arrows.add(
            new Arrow(
                ends.getFirst(),
                ends.getLast(),
                brief(
                    all.stream()
                        .map(one ->
                            label(one)
                                + (one.primary().equals(ends.getFirst().part())
                                    ? ""
                                    : ", reversed"))
                        .distinct()
                        .toList(),
                    MAX_NOTES),
                all.stream().anyMatch(one -> one.score() < 0)
                    ? StateColor.WARNING
                    : StateColor.NEUTRAL,
                all.stream().noneMatch(Dependency::mandatory),
                all.stream().map(Dependency::constraint).collect(Collectors.joining(", ")))));
    return arrows;
  }

  private static String label(Dependency one) {
    String primary = one.primaryDetail().toLowerCase(Locale.ROOT);
    String dependent = one.dependentDetail().toLowerCase(Locale.ROOT);
    return switch (one.kind()) {
      case SERIALIZE -> "one at a time";
      case ORDER ->
          (primary.equals(dependent) ? "then " + dependent : primary + ", then " + dependent)
              + (one.mandatory() ? "" : " (optional)");
      case COLOCATION ->
          (dependent.isEmpty() ? "" : dependent + " on ")
              + (one.score() > 0 ? "same node" : "other node")
              + (primary.isEmpty() ? "" : (one.score() > 0 ? " as " : " than ") + primary)
              + (one.mandatory() ? "" : " (" + Score.text(one.score()) + ")");
    };
  }

  private static String names(List<String> nodes) {
    return String.join(", ", brief(nodes, MAX_NAMES));
  }

  private static List<String> brief(List<String> all, int most) {
    return all.size() <= most
        ? all
        : Stream.concat(all.stream().limit(most - 1), Stream.of(more(all.size() - most + 1)))
            .toList();
  }

  private static String more(int count) {
    return "and " + count + " more";
  }
}

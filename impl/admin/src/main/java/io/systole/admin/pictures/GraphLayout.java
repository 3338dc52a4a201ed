package io.systole.admin.pictures;

import io.systole.admin.AdminException;
import io.systole.admin.pictures.Arrow.Point;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.elk.alg.layered.LayeredLayoutProvider;
import org.eclipse.elk.alg.layered.options.EdgeLabelSideSelection;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.alg.layered.options.NodePlacementStrategy;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.math.ElkPadding;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.options.EdgeRouting;
import org.eclipse.elk.core.options.PortConstraints;
import org.eclipse.elk.core.options.PortSide;
import org.eclipse.elk.core.util.BasicProgressMonitor;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkEdgeSection;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.ElkPort;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/**
 * Places boxes and arrows in layers. It is the only class that uses the Eclipse Layout Kernel, so
 * that library is loaded for the first graph and not before.
 */
final class GraphLayout {

  /** The limit for boxes. A reader cannot follow a larger picture. */
  static final int MAX_BOXES = 200;

  /** The limit for arrows. The time for a layout grows faster than the number of arrows. */
  static final int MAX_ARROWS = 600;

  /** The most arrows for which the slow algorithms with the best layout are used. */
  private static final int MAX_ARROWS_WITH_CARE = 100;

  private final ElkNode root = ElkGraphUtil.createGraph();
  private final Map<String, Box> boxes = new LinkedHashMap<>();
  private final Map<String, ElkNode> nodes = new LinkedHashMap<>();
  private final Map<List<Object>, ElkPort> ports = new HashMap<>();
  private final Flow flow;

  /** The direction of most arrows. With RIGHT, an arrow can point at one text line inside a box. */
  enum Flow {
    RIGHT,
    DOWN
  }

  /** The shapes of a graph, with the origin at its upper left corner. */
  record Drawing(Svg.Size size, List<Element> parts) {}

  private GraphLayout(Flow flow) {
    this.flow = flow;
  }

  /**
   * Lays out a graph. The same graph always gives the same drawing.
   *
   * @param remedy the advice to the user if the graph is too large
   */
  static Drawing of(List<Box> boxes, List<Arrow> arrows, Flow flow, String remedy)
      throws AdminException {
    requireSize(boxes.size(), arrows.size(), remedy);
    // Called for its side effect: it registers the options of the layout algorithm.
    LayoutMetaDataService.getInstance();
    return new GraphLayout(flow).draw(boxes, arrows);
  }

  static void requireSize(int boxes, int arrows, String remedy) throws AdminException {
    if (boxes > MAX_BOXES || arrows > MAX_ARROWS) {
      throw new AdminException(
          AdminException.Kind.DATA,
          boxes > MAX_BOXES
              ? "the picture would have " + boxes + " boxes; the limit is " + MAX_BOXES
              : "the picture would have " + arrows + " arrows; the limit is " + MAX_ARROWS,
          remedy);
    }
  }

  private Drawing draw(List<Box> all, List<Arrow> arrows) {
    configure(arrows.size() <= MAX_ARROWS_WITH_CARE);
    all.forEach(this::add);
    List<ElkEdge> edges = arrows.stream().map(this::add).toList();
    new LayeredLayoutProvider().layout(root, new BasicProgressMonitor());
    List<Element> parts = new ArrayList<>();
    for (Box box : all) {
      ElkNode node = Objects.requireNonNull(nodes.get(box.key()));
      parts.add(box.draw(node.getX(), node.getY()));
    }
    for (int i = 0; i < arrows.size(); i++) {
      ElkEdge edge = edges.get(i);
      Point label =
          edge.getLabels().stream()
              .map(one -> new Point(one.getX(), one.getY()))
              .findFirst()
              .orElse(new Point(0, 0));
      parts.add(arrows.get(i).draw(route(edge.getSections().getFirst()), label));
    }
    return new Drawing(new Svg.Size(root.getWidth(), root.getHeight()), parts);
  }

  private void configure(boolean withCare) {
    root.setProperty(
        LayeredOptions.DIRECTION, flow == Flow.RIGHT ? Direction.RIGHT : Direction.DOWN);
    root.setProperty(LayeredOptions.EDGE_ROUTING, EdgeRouting.ORTHOGONAL);
    root.setProperty(LayeredOptions.PADDING, new ElkPadding(0));
    root.setProperty(LayeredOptions.SPACING_NODE_NODE, 20.0);
    root.setProperty(LayeredOptions.SPACING_COMPONENT_COMPONENT, 24.0);
    root.setProperty(
        LayeredOptions.SPACING_NODE_NODE_BETWEEN_LAYERS, flow == Flow.RIGHT ? 20.0 : 28.0);
    root.setProperty(LayeredOptions.SPACING_EDGE_NODE_BETWEEN_LAYERS, 16.0);
    root.setProperty(LayeredOptions.SPACING_EDGE_NODE, 16.0);
    root.setProperty(LayeredOptions.THOROUGHNESS, withCare ? 7 : 1);
    root.setProperty(LayeredOptions.ASPECT_RATIO, 2.0);
    root.setProperty(LayeredOptions.EDGE_LABELS_SIDE_SELECTION, EdgeLabelSideSelection.ALWAYS_UP);
    root.setProperty(
        LayeredOptions.NODE_PLACEMENT_STRATEGY,
        withCare && flow == Flow.RIGHT
            ? NodePlacementStrategy.NETWORK_SIMPLEX
            : NodePlacementStrategy.BRANDES_KOEPF);
  }

  private void add(Box box) {
    ElkNode node = ElkGraphUtil.createNode(root);
    node.setDimensions(box.width(), box.height());
    node.setProperty(LayeredOptions.PORT_CONSTRAINTS, PortConstraints.FIXED_POS);
    boxes.put(box.key(), box);
    nodes.put(box.key(), node);
  }

  private ElkEdge add(Arrow arrow) {
    ElkEdge edge = ElkGraphUtil.createSimpleEdge(port(arrow.from(), true), port(arrow.to(), false));
    if (!arrow.label().isEmpty()) {
      ElkGraphUtil.createLabel(arrow.label().getFirst(), edge)
          .setDimensions(arrow.labelWidth(), (double) arrow.label().size() * Arrow.LABEL_LINE);
    }
    return edge;
  }

  private ElkPort port(Arrow.End end, boolean outgoing) {
    Box box = Objects.requireNonNull(boxes.get(end.box()));
    double anchor = box.anchor(end.part());
    return ports.computeIfAbsent(
        List.of(end.box(), anchor, outgoing),
        _ -> {
          ElkPort port = ElkGraphUtil.createPort(nodes.get(end.box()));
          if (flow == Flow.RIGHT) {
            port.setProperty(LayeredOptions.PORT_SIDE, outgoing ? PortSide.EAST : PortSide.WEST);
            port.setLocation(outgoing ? box.width() : 0, anchor);
          } else {
            port.setProperty(LayeredOptions.PORT_SIDE, outgoing ? PortSide.SOUTH : PortSide.NORTH);
            port.setLocation(box.width() / 2, outgoing ? box.height() : 0);
          }
          return port;
        });
  }

  private static List<Point> route(ElkEdgeSection section) {
    List<Point> route = new ArrayList<>();
    route.add(new Point(section.getStartX(), section.getStartY()));
    section.getBendPoints().forEach(bend -> route.add(new Point(bend.getX(), bend.getY())));
    route.add(new Point(section.getEndX(), section.getEndY()));
    return route;
  }
}

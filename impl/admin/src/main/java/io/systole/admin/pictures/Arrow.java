package io.systole.admin.pictures;

import io.systole.admin.pictures.Svg.Font;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An arrow between two boxes.
 *
 * @param label the lines of the label
 * @param tooltip the ids of the elements that the arrow stands for, or the empty string
 */
record Arrow(
    End from, End to, List<String> label, StateColor tone, boolean dashed, String tooltip) {

  static final int LABEL_LINE = 14;

  private static final int HEAD_LENGTH = 8;

  /** One end of an arrow. {@code part} is the key of a row in the box, or of the box itself. */
  record End(String box, String part) {}

  record Point(double x, double y) {}

  double labelWidth() {
    return label.stream().mapToDouble(Font.SMALL::width).reduce(0, Math::max);
  }

  /**
   * Draws the arrow.
   *
   * @param route at least two points
   * @param labelAt the upper left corner of the label
   */
  Element draw(List<Point> route, Point labelAt) {
    Element.Builder arrow = Element.builder("g").attribute("class", "arrow " + tone.styleClass());
    if (!tooltip.isEmpty()) {
      arrow.child(Svg.tooltip(tooltip));
    }
    arrow.child(
        Element.builder("polyline")
            .attributes("points", points(route), "fill", "none", "stroke", tone.strong())
            .attributes("stroke-width", "1.4", "stroke-linejoin", "round")
            .attribute("stroke-dasharray", Optional.of("5 4").filter(_ -> dashed))
            .build());
    arrow.child(Element.of("polygon", "points", points(head(route)), "fill", tone.strong()));
    for (int i = 0; i < label.size(); i++) {
      arrow.child(Font.SMALL.at(labelAt.x(), labelAt.y() + 11 + i * LABEL_LINE, label.get(i)));
    }
    return arrow.build();
  }

  private static List<Point> head(List<Point> route) {
    Point tip = route.getLast();
    Point before = route.get(route.size() - 2);
    double angle = Math.atan2(tip.y() - before.y(), tip.x() - before.x());
    double dx = HEAD_LENGTH * Math.cos(angle);
    double dy = HEAD_LENGTH * Math.sin(angle);
    return List.of(
        tip,
        new Point(tip.x() - dx - dy / 2, tip.y() - dy + dx / 2),
        new Point(tip.x() - dx + dy / 2, tip.y() - dy - dx / 2));
  }

  private static String points(List<Point> points) {
    return points.stream()
        .map(point -> Svg.number(point.x()) + "," + Svg.number(point.y()))
        .collect(Collectors.joining(" "));
  }
}

package io.systole.admin.pictures;

import io.systole.admin.pictures.Svg.Font;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/**
 * A box of a graph: a heading, rows with a state, and notes.
 *
 * @param key the id by which arrows refer to the box; also its attribute {@code data-id}
 * @param remark small text after the heading
 * @param tone the color of the heading and the border
 */
record Box(
    String key,
    String heading,
    String remark,
    StateColor tone,
    List<Row> rows,
    List<String> notes) {

  private static final int PADDING = 10;
  private static final int HEAD = 30;
  private static final int ROW = 24;
  private static final int NOTE = 17;
  private static final int DOT = 16;
  private static final int GAP = 14;

  /** One line in a box: a colored dot, a name and a state. An empty name is not drawn. */
  record Row(String key, String name, String state, StateColor tone) {}

  double width() {
    double width =
        Font.NAME.width(heading) + (remark.isEmpty() ? 0 : GAP + Font.SMALL.width(remark));
    for (Row row : rows) {
      width = Math.max(width, DOT + names() + Font.PLAIN.width(row.state()));
    }
    return 2 * PADDING + notes.stream().mapToDouble(Font.SMALL::width).reduce(width, Math::max);
  }

  double height() {
    return notesTop() + (notes.isEmpty() ? 0 : notes.size() * NOTE + 8);
  }

  /** The y offset at which arrows attach: at the row with this key, or else at the heading. */
  double anchor(String part) {
    for (int i = 0; i < rows.size(); i++) {
      if (rows.get(i).key().equals(part) && !part.equals(key)) {
        return HEAD + 2 + (i + 0.5) * ROW;
      }
    }
    return HEAD / 2.0;
  }

  Element draw(double x, double y) {
    double width = width();
    List<Element> parts = new ArrayList<>();
    parts.add(
        Svg.rect(0, 0, width, height())
            .attributes("class", "box " + tone.styleClass(), "rx", "5", "fill", tone.pale())
            .attribute("stroke", tone == StateColor.NEUTRAL ? Svg.BORDER : tone.strong())
            .build());
    if (height() > HEAD) {
      parts.add(
          Svg.rect(1, HEAD, width - 2, height() - HEAD - 1)
              .attributes("class", "paper", "rx", "4", "fill", "#ffffff")
              .build());
    }
    parts.add(Font.NAME.at(PADDING, 20, heading));
    if (!remark.isEmpty()) {
      parts.add(Font.SMALL.at(PADDING + Font.NAME.width(heading) + GAP, 20, remark));
    }
    double names = names();
    for (int i = 0; i < rows.size(); i++) {
      parts.add(Svg.moved(PADDING, HEAD + 2.0 + i * ROW, draw(rows.get(i), names)));
    }
    if (!notes.isEmpty() && !rows.isEmpty()) {
      parts.add(Svg.rule(1, notesTop(), width - 1, notesTop()));
    }
    for (int i = 0; i < notes.size(); i++) {
      parts.add(Font.SMALL.at(PADDING, notesTop() + (i + 1.0) * NOTE - 1, notes.get(i)));
    }
    return Svg.moved(x, y, parts).with("data-id", key);
  }

  private static List<Element> draw(Row row, double names) {
    List<Element> parts = new ArrayList<>();
    parts.add(
        Svg.rect(0, 7.5, 9, 9)
            .attributes("class", "dot " + row.tone().styleClass(), "rx", "4.5")
            .attribute("fill", row.tone().strong())
            .build());
    if (!row.name().isEmpty()) {
      parts.add(Font.NAME.at(DOT, 16.5, row.name()));
    }
    parts.add(Font.PLAIN.at(DOT + names, 16.5, row.state()));
    return parts;
  }

  private double notesTop() {
    return HEAD + (rows.isEmpty() ? 0 : rows.size() * ROW + 4);
  }

  private double names() {
    return rows.stream()
        .filter(row -> !row.name().isEmpty())
        .mapToDouble(row -> Font.NAME.width(row.name()) + GAP)
        .reduce(0, Math::max);
  }
}

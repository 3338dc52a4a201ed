package io.systole.tools.pacemaker.cib;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats a patchset as readable text, as Pacemaker does. */
final class PatchText {
  private PatchText() {}

  static List<String> lines(Element diff) {
    List<String> lines = new ArrayList<>();
    lines.add("Diff: --- " + version(diff, "source") + " 2");
    lines.add("Diff: +++ " + version(diff, "target") + " (no digest)");
    for (Element change : diff.children("change")) {
      String path = change.attribute("path", "");
      switch (change.attribute("operation", "")) {
        case "delete" -> lines.add("-- " + path);
        case "move" ->
            lines.add("+~ " + path + " moved to offset " + change.attribute("position", ""));
        case "create" -> created(path, change.children().getFirst(), lines);
        default -> {
          attributes(change, "set").ifPresent(all -> lines.add("+  " + path + ":  " + all));
          attributes(change, "unset").ifPresent(all -> lines.add("-- " + path + ":  " + all));
        }
      }
    }
    return lines;
  }

  private static String version(Element diff, String end) {
    return String.join(".", diff.at("version", end).orElseThrow().attributes().values());
  }

  private static void created(String path, Element element, List<String> lines) {
    String margin = path + ":  ";
    for (String line : Xml.writeBare(element).lines().toList()) {
      lines.add("++ " + margin + line);
      margin = " ".repeat(margin.length());
    }
  }

  private static Optional<String> attributes(Element change, String operation) {
    return change.child("change-list").orElseThrow().children().stream()
        .filter(one -> one.attribute("operation", "").equals(operation))
        .map(one ->
            "@"
                + one.attribute("name", "")
                + one.attribute("value").map(value -> "=" + value).orElse(""))
        .reduce((first, second) -> first + ", " + second);
  }
}

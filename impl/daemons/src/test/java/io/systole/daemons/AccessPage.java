package io.systole.daemons;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/** The table "Who may send which request" of the manual. */
final class AccessPage {

  private static final Path PAGE = Path.of("../../docs/reference/requests.md");
  private static final String HEADING = "| daemon | request |";
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z]{2,}\\b");

  private AccessPage() {}

  /**
   * One row.
   *
   * @param request a name, or {@code all}
   * @param attribute that the request has if the row is about it; empty if any will do
   * @param members {@code yes} or {@code no}
   * @param restricted what a member needs whom access control lists restrict
   */
  record Row(String daemon, String request, String attribute, String members, String restricted) {

    boolean isAbout(String role, Element body) {
      return daemon.equals(role)
          && (request.equals("all") || body.is(request))
          && (attribute.isEmpty() || body.has(attribute));
    }

    /** The XPaths of the needed permissions, for a certain request. */
    ImmutableList<String> paths(Element body) {
      ImmutableList<String> paths = codes(restricted);
      return paths.isEmpty()
          ? ImmutableList.of("/cib")
          : paths.stream()
              .map(
                  path -> PLACEHOLDER.matcher(path).replaceAll(found -> value(body, found.group())))
              .collect(ImmutableList.toImmutableList());
    }

    /**
     * Returns an attribute of the request or of an element in it. A missing node means this node.
     */
    private static String value(Element body, String placeholder) {
      String attribute = placeholder.toLowerCase(Locale.ROOT);
      return body.descendants()
          .flatMap(element -> element.attribute(attribute).stream())
          .findFirst()
          .orElse("node1");
    }
  }

  static ImmutableList<Row> rows() throws IOException {
    return Files.readAllLines(PAGE).stream()
        .dropWhile(line -> !line.startsWith(HEADING))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .map(AccessPage::row)
        .collect(ImmutableList.toImmutableList());
  }

  private static Row row(String line) {
    ImmutableList<String> cells =
        ImmutableList.copyOf(Splitter.on('|').trimResults().omitEmptyStrings().split(line));
    ImmutableList<String> request = codes(cells.get(1));
    return new Row(
        cells.get(0),
        request.isEmpty() ? cells.get(1) : request.getFirst(),
        request.size() < 2 ? "" : request.get(1),
        cells.get(3),
        cells.get(4));
  }

  private static ImmutableList<String> codes(String cell) {
    return CODE.matcher(cell)
        .results()
        .map(found -> found.group(1))
        .collect(ImmutableList.toImmutableList());
  }
}

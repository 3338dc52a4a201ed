package io.systole.testing.cibs;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Splitter;
import io.systole.xml.Element;
import java.util.List;
import java.util.regex.Pattern;

/** Reads a CIB of the nodes n1 and n2 from three cells of a test's table. */
public final class TableCib {
  private static final Pattern RESULT = Pattern.compile("([\\w-]+)@(\\w+)(?::(\\w+))?(?:=(\\d))?");

  private TableCib() {}

  /**
   * Builds the CIB.
   *
   * @param resources XML in which {@code [ID ...]} is a primitive and <code>{NAME=VALUE}</code> a
   *     meta-attribute
   * @param history words such as {@code web@n1}, {@code db@n2:promote} or {@code web@n1:stop=1}
   * @param additions separated by {@code &}: {@code option NAME=VALUE}, {@code NODE NAME=VALUE}, or
   *     the XML of a constraint
   */
  public static Element of(String resources, String history, String additions) {
    CibBuilder cib = CibBuilder.nodes("n1", "n2").versioned();
    cib.resources(
        resources
            .replaceAll("\\{([\\w-]+)=(\\w+)}", "<meta $1='$2'/>")
            .replaceAll("\\[(\\w+)", "<p id='$1'>")
            .replace("]", "</p>"));
    RESULT
        .matcher(history)
        .results()
        .forEach(one ->
            cib.ran(
                one.group(2),
                one.group(1),
                requireNonNullElse(one.group(3), "start")
                    + "="
                    + requireNonNullElse(one.group(4), "0"),
                "id=" + one.group(1) + "_last_0"));
    for (String addition : Splitter.on('&').trimResults().omitEmptyStrings().split(additions)) {
      List<String> words = Splitter.onPattern("[ =]").limit(3).splitToList(addition);
      if (addition.startsWith("<")) {
        cib.constraints(addition);
      } else if (words.getFirst().equals("option")) {
        cib.option(words.get(1), words.get(2));
      } else {
        cib.attribute(words.getFirst(), words.get(1), words.get(2));
      }
    }
    return cib.build();
  }
}

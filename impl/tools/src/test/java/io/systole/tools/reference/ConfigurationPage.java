package io.systole.tools.reference;

import com.google.common.collect.ImmutableList;
import io.systole.tools.reference.SchemaText.Definition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the reference page of {@code systole.xml}: a table per element, and one of the types. */
final class ConfigurationPage {

  /** A comment, perhaps a default, and the attribute that they are about. */
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "((?: *## .*\\n)+)(?: *\\[ a:defaultValue = \"(.*)\" \\]\\n)?"
              + " *attribute ([a-z-]+) \\{ (.*?) \\}(\\??)");

  /** Attributes between lines with only {@code (} and {@code )?} may be omitted together. */
  private static final Pattern OPTIONAL_GROUP = Pattern.compile("(?ms)^( *)\\($.*?^\\1\\)\\?");

  private static final Pattern COMMENT = Pattern.compile("(?m)^ *## ");

  private final SchemaText schema;
  private final StringBuilder page = new StringBuilder();

  private ConfigurationPage(SchemaText schema) {
    this.schema = schema;
  }

  /**
   * The page.
   *
   * @param example a whole file
   */
  static String of(SchemaText schema, String example) {
    ConfigurationPage page = new ConfigurationPage(schema);
    page.head(example);
    for (Definition definition : schema.definitions()) {
      if (!definition.element().isEmpty()) {
        page.element(definition);
      }
    }
    page.types();
    return page.page.toString();
  }

  private void head(String example) {
    page.append("# ").append(schema.title()).append("\n\n");
    page.append(
        "Made from [`schemas/systole.rnc`](../../schemas/systole.rnc) by `SchemaPagesTest`;\n");
    page.append("change that file and not this page.\n\n");
    page.append(
        "The daemons and commands of a node read `/etc/systole/systole.xml`, or the file that");
    page.append(
        " `--config` names.\nAn element or attribute that is not listed here is refused, with");
    page.append(
        " its line. To check a file with Jing:\n`jing -c schemas/systole.rnc systole.xml`.\n");
    page.append("\n```xml\n").append(example.strip()).append("\n```\n");
  }

  private void element(Definition definition) {
    page.append("\n## `<").append(definition.element()).append('>');
    Matcher type = Pattern.compile("attribute type \\{ \"(.*)\" \\}").matcher(definition.text());
    page.append(type.find() ? "` with `type=\"" + type.group(1) + "\"`" : "`");
    page.append("\n\n").append(definition.told()).append("\n\n");
    page.append("| attribute | type | default | meaning |\n| --- | --- | --- | --- |\n");
    attributes(definition, "required");
    for (Definition part : schema.definitions()) {
      boolean inside = definition.text().contains(", " + part.name() + ")");
      if (inside && part.told().isEmpty()) {
        attributes(part, "optional");
      }
    }
  }

  /**
   * Adds rows.
   *
   * @param needed what stands in place of a default where the attribute has to be given
   */
  private void attributes(Definition definition, String needed) {
    Matcher attribute = ATTRIBUTE.matcher(definition.text());
    while (attribute.find()) {
      String value = attribute.group(2);
      boolean optional =
          !attribute.group(5).isEmpty() || inOptionalGroup(definition.text(), attribute.start());
      String otherwise = optional ? "optional" : needed;
      row(
          ImmutableList.of(
              "`" + attribute.group(3) + "`",
              type(attribute.group(4)),
              value == null ? otherwise : "`" + value + "`",
              COMMENT.matcher(attribute.group(1)).replaceAll("").strip().replace("\n", " ")));
    }
  }

  private static boolean inOptionalGroup(String text, int position) {
    return OPTIONAL_GROUP
        .matcher(text)
        .results()
        .anyMatch(group -> group.start() <= position && position < group.end());
  }

  private static String type(String pattern) {
    return pattern.startsWith("\"") ? "`" + pattern.replace("\"", "") + "`" : pattern;
  }

  private void types() {
    page.append("\n## Types\n\n| type | values |\n| --- | --- |\n");
    for (Definition definition : schema.definitions()) {
      if (definition.element().isEmpty() && !definition.told().isEmpty()) {
        row(ImmutableList.of(definition.name(), definition.told().replace("\n", " ")));
      }
    }
  }

  private void row(ImmutableList<String> cells) {
    page.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }
}

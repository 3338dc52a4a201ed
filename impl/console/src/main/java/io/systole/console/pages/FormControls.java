package io.systole.console.pages;

import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import java.util.List;
import java.util.stream.Stream;

/** The controls of forms. */
final class FormControls {
  private FormControls() {}

  static List<Html.Attribute> named(String name) {
    return List.of(attr("id", "field-" + name), attr("name", name));
  }

  static Html hidden(String name, String value) {
    return tag("input", attr("type", "hidden"), attr("name", name), attr("value", value));
  }

  /** Adds a label and a help text to a control. Build the control with {@link #named}. */
  static Html field(String name, String label, String help, Html control) {
    return tag(
        "div.field",
        attr("id", "row-" + name),
        tag("label", attr("for", "field-" + name), label),
        control,
        when(!help.isEmpty(), tag("small", help)));
  }

  /** A drop-down list. The empty choice has the label {@code none}. */
  static Html select(String name, List<String> choices, String chosen, String none) {
    return tag(
        "select",
        named(name),
        Stream.concat(choices.stream(), Stream.of(chosen).filter(one -> !one.isEmpty()))
            .distinct()
            .map(one ->
                tag(
                    "option",
                    attr("value", one),
                    flag("selected", one.equals(chosen)),
                    one.isEmpty() ? none : one)));
  }

  static Html check(String name, String label, boolean checked) {
    return tag(
        "label",
        tag("input", named(name), attr("type", "checkbox"), flag("checked", checked)),
        " ",
        label);
  }
}

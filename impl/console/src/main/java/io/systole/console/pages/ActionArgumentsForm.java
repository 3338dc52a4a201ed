package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.catalog.ActionField;
import io.systole.admin.cib.CibFragments;
import io.systole.console.actions.ActionType;
import io.systole.console.http.RequestFields;
import java.util.function.Function;
import java.util.stream.Stream;

/** The form of an action whose arguments a person types or chooses. A link may preset them. */
record ActionArgumentsForm(PageRequest visit, ActionType type) {

  private static final ImmutableSet<String> ACTIONS =
      ImmutableSet.of(
          "switchover",
          "update-constraint",
          "set-tag",
          "set-acl-role",
          "set-acl-user",
          "set-acl-group",
          "set-secret",
          "stash-secret");

  static boolean isOf(ActionType type) {
    return ACTIONS.contains(type.name());
  }

  /** Renders the form's controls. The given function renders each option of the action. */
  Html controls(Function<ActionField, Html> options) {
    return all(
        type.fields().stream()
            .filter(field -> field.syntax() != ActionField.Syntax.INPUT)
            .map(field -> field.isArgument() ? argument(field) : options.apply(field)));
  }

  /**
   * The input field for a secret. The secret is entered only after the preview, so the console
   * never has to store it or put it into a page.
   */
  Html secret() {
    return all(
        inputs()
            .map(field ->
                FormControls.field(
                    field.name(),
                    field.placeholder(),
                    "It goes to the files of the nodes, and is never shown.",
                    tag(
                        "input",
                        FormControls.named(field.name()),
                        attr("type", "password"),
                        attr("autocomplete", "new-password")))));
  }

  /** Returns the values of the password fields, which the user fills in after the preview. */
  RequestFields typedSecret() {
    return inputs()
        .map(field -> RequestFields.of(field.name(), visit.value(field.name())))
        .reduce(RequestFields.of(), RequestFields::plus);
  }

  private Stream<ActionField> inputs() {
    return type.fields().stream().filter(field -> field.syntax() == ActionField.Syntax.INPUT);
  }

  private Html argument(ActionField field) {
    String name = field.name();
    String label = Ascii.toUpperCase(name.substring(0, 1)) + name.substring(1);
    if (field.isPairs()) {
      return area(
          ActionForm.FURTHER + name,
          label,
          "One NAME=VALUE per line, such as score=50. NAME= removes a setting.");
    }
    if (field.shape() == ActionField.Shape.LIST) {
      return area(name, label, field.help() + " One per line.");
    }
    Html control =
        switch (name) {
          case "node" ->
              FormControls.select(
                  name,
                  Stream.concat(Stream.of(""), visit.now().status().nodes().keySet().stream())
                      .toList(),
                  visit.value(name),
                  "the best replica");
          case "resource" ->
              FormControls.select(
                  name,
                  CibFragments.resourceIds(visit.now().configuration()),
                  visit.value(name),
                  "");
          default ->
              tag(
                  "input",
                  FormControls.named(name),
                  attr("value", visit.value(name)),
                  flag("required", true));
        };
    return FormControls.field(name, label, field.help(), control);
  }

  private Html area(String name, String label, String help) {
    return FormControls.field(
        name,
        label,
        help,
        tag(
            "textarea",
            FormControls.named(name),
            attr("rows", 4),
            String.join("\n", visit.values(name))));
  }
}

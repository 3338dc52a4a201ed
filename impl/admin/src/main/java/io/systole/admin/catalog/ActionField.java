package io.systole.admin.catalog;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.edits.NodeAttributeRule;
import io.systole.cib.secrets.SecretRedaction;
import java.util.List;

/**
 * A value that an action takes.
 *
 * @param name the name under which forms and JSON send the value
 * @param option the command line option that takes the value, if there is one
 * @param placeholder the word that stands for the value in a help text, such as {@code NODE}
 * @param choices the allowed values, the default first; empty if any text is allowed
 */
public record ActionField(
    String name,
    Shape shape,
    Syntax syntax,
    String option,
    String placeholder,
    String help,
    ImmutableList<String> choices) {

  static final String RULE = "rule";

  public enum Shape {
    REQUIRED,
    OPTIONAL,
    FLAG,
    LIST,
    /** Settings as {@code NAME=VALUE}. An empty value removes the setting. */
    PAIRS,
    /** The settings of a new object. A form omits settings with an empty value. */
    NEW_PAIRS
  }

  /** How a field appears on the command line. */
  public enum Syntax {
    ARGUMENT,
    /** The field takes one or more positional arguments. */
    ARGUMENTS,
    /** An argument whose default is the node on which the command runs. */
    OWN_NODE,
    OPTION,
    /** Each choice except the default has its own option, such as {@code --resource-defaults}. */
    CHOICE_OPTIONS,
    /** A secret. It is typed or read from standard input, and never shown. */
    INPUT
  }

  static ActionField argument(String name, Shape shape, String placeholder, String help) {
    return new ActionField(name, shape, Syntax.ARGUMENT, "", placeholder, help, ImmutableList.of());
  }

  public static ActionField option(String name, Shape shape, String placeholder, String help) {
    return new ActionField(name, shape, Syntax.OPTION, name, placeholder, help, ImmutableList.of());
  }

  static ActionField flag(String name, String help) {
    return option(name, Shape.FLAG, "", help);
  }

  ActionField as(Syntax other) {
    return new ActionField(name, shape, other, option, placeholder, help, choices);
  }

  ActionField spelled(String other) {
    return new ActionField(name, shape, syntax, other, placeholder, help, choices);
  }

  ActionField of(String... allowed) {
    return new ActionField(
        name, shape, syntax, option, placeholder, help, ImmutableList.copyOf(allowed));
  }

  public boolean isArgument() {
    return syntax != Syntax.OPTION && syntax != Syntax.CHOICE_OPTIONS && syntax != Syntax.INPUT;
  }

  public boolean isPairs() {
    return shape == Shape.PAIRS || shape == Shape.NEW_PAIRS;
  }

  public boolean accepts(String value) {
    return choices.isEmpty() || choices.contains(value);
  }

  String synopsis() {
    if (syntax == Syntax.ARGUMENTS) {
      return placeholder + "...";
    }
    return shape == Shape.REQUIRED && syntax == Syntax.ARGUMENT
        ? placeholder
        : "[" + placeholder + (isPairs() ? "...]" : "]");
  }

  String shown(String value) throws AdminException {
    return name.equals(RULE) && !value.isEmpty()
        ? NodeAttributeRule.withoutSecrets(value)
        : SecretRedaction.STANDARD.word(value);
  }

  /** The command line arguments that set this field. The default choice needs none. */
  List<String> words(String value) {
    if (choices.indexOf(value) == 0) {
      return List.of();
    }
    return switch (syntax) {
      case ARGUMENT, ARGUMENTS, OWN_NODE -> List.of(value);
      case OPTION -> shape == Shape.FLAG ? List.of("--" + option) : List.of("--" + option, value);
      case INPUT -> List.of();
      case CHOICE_OPTIONS -> List.of("--" + value);
    };
  }
}

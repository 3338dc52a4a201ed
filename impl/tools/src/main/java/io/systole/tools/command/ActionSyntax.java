package io.systole.tools.command;

import com.google.common.collect.ImmutableListMultimap;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionArguments;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ActionField;
import io.systole.admin.catalog.ActionField.Shape;
import io.systole.admin.catalog.ActionField.Syntax;
import io.systole.admin.change.Action;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** Derives a command's usage from an action's description, and parses the command line. */
public final class ActionSyntax {
  private ActionSyntax() {}

  /**
   * Builds the synopsis and options of an action's command, without description and examples.
   *
   * @param withLetter the options that also get a short form, such as {@code -n} for {@code --node}
   */
  public static Usage usage(ActionDescription<?> action, ActionField... withLetter) {
    Usage usage = new Usage(action.command(), action.synopsis(), action.summary());
    for (ActionField field : action.fields()) {
      if (field.syntax() == Syntax.CHOICE_OPTIONS) {
        field.choices().stream().skip(1).forEach(choice -> usage.flag(choice, field.help()));
      } else if (field.shape() == Shape.FLAG) {
        usage.flag(field.option(), field.help());
      } else if (List.of(withLetter).contains(field)) {
        usage.value(field.option().charAt(0), field.option(), field.placeholder(), field.help());
      } else if (field.syntax() == Syntax.OPTION) {
        usage.value(field.option(), field.placeholder(), field.help());
      }
    }
    return usage;
  }

  public static <A extends Action<?>> A action(
      ActionDescription<A> action, Context context, CommandLine line) throws AdminException {
    return action.maker().make(values(action, context, line));
  }

  public static ActionArguments values(
      ActionDescription<?> action, Context context, CommandLine line) throws AdminException {
    Arguments arguments = new Arguments(usage(action), line);
    List<ActionField> places = action.arguments();
    if (places.stream()
        .allMatch(one -> one.syntax() == Syntax.ARGUMENT && one.shape() == Shape.REQUIRED)) {
      context.arguments(line, places.stream().map(ActionField::placeholder).toArray(String[]::new));
    }
    ImmutableListMultimap.Builder<ActionField, String> given = ImmutableListMultimap.builder();
    for (ActionField field : action.fields()) {
      given.putAll(
          field,
          switch (field.syntax()) {
            case ARGUMENT, ARGUMENTS -> argument(places, places.indexOf(field), arguments);
            case OWN_NODE -> List.of(ownNode(context, line));
            case OPTION -> option(action, field, arguments);
            case INPUT ->
                line.hasOption(ChangeOutput.DRY_RUN)
                    ? List.of()
                    : List.of(SecretInput.read(field.placeholder()));
            case CHOICE_OPTIONS -> choice(field, arguments);
          });
    }
    return new ActionArguments(
        context, given.build(), ChangeOutput.limit(context, line), context.terminal()::line);
  }

  /** The node that the command line names, or else the local node. */
  public static String ownNode(Context context, CommandLine line) throws AdminException {
    return line.getArgList().isEmpty()
        ? context.configuration().node().value()
        : context.oneArgument(line, "NODE");
  }

  private static List<String> argument(List<ActionField> places, int place, Arguments arguments)
      throws AdminException {
    ActionField field = places.get(place);
    if (field.syntax() == Syntax.ARGUMENTS) {
      return arguments.from(place).stream()
          .filter(word -> place == places.size() - 1 || !word.contains("="))
          .toList();
    }
    if (field.isPairs()) {
      return places.get(place - 1).syntax() == Syntax.ARGUMENTS
          ? arguments.rest(place - 1).stream().filter(word -> word.contains("=")).toList()
          : arguments.rest(place);
    }
    if (field.shape() == Shape.OPTIONAL && place < places.size() - 1) {
      return arguments.rest(place).stream().limit(1).toList();
    }
    return field.shape() == Shape.OPTIONAL
        ? arguments.optionalLast(place).stream().toList()
        : List.of(arguments.word(place));
  }

  private static List<String> option(
      ActionDescription<?> action, ActionField field, Arguments arguments) throws AdminException {
    if (field.shape() == Shape.FLAG) {
      return arguments.has(field.option()) ? List.of("true") : List.of();
    }
    if (field.shape() == Shape.REQUIRED
        && field.choices().isEmpty()
        && arguments.values(field.option()).isEmpty()) {
      throw AdminException.usage(
          "--" + field.option() + " " + field.placeholder() + " is missing", field.help());
    }
    for (String value : arguments.values(field.option())) {
      if (!field.accepts(value)) {
        throw AdminException.usage(
            "there is no " + action.name() + " " + field.name() + " '" + value + "'",
            "There are: " + String.join(", ", field.choices()) + ".");
      }
    }
    return arguments.values(field.option());
  }

  private static List<String> choice(ActionField field, Arguments arguments) throws AdminException {
    List<String> chosen = field.choices().stream().filter(arguments::has).toList();
    if (chosen.size() > 1) {
      throw AdminException.usage(
          "--" + String.join(" and --", chosen) + " exclude each other", "Use a command for each.");
    }
    return chosen;
  }
}

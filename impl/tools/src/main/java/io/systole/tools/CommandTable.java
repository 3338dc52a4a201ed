package io.systole.tools;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.admin.AdminException;
import io.systole.admin.NameSuggestions;
import io.systole.admin.file.WantedConfiguration;
import io.systole.cib.SpellingSuggestions;
import io.systole.tools.alerts.AlertCommands;
import io.systole.tools.cib.CibCommands;
import io.systole.tools.cib.CibFileUpgradeCommand;
import io.systole.tools.cib.CibLogCommand;
import io.systole.tools.cib.CibQueryCommand;
import io.systole.tools.cib.CibShowCommand;
import io.systole.tools.cluster.ClusterCommands;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.EditCommand;
import io.systole.tools.configuration.AclCommands;
import io.systole.tools.configuration.ApplyCommand;
import io.systole.tools.configuration.ConstraintCommands;
import io.systole.tools.configuration.ExportCommand;
import io.systole.tools.configuration.FenceLevelCommands;
import io.systole.tools.configuration.SecretCommands;
import io.systole.tools.configuration.SettingCommands;
import io.systole.tools.configuration.TagCommands;
import io.systole.tools.configuration.TicketCommands;
import io.systole.tools.console.ConsoleCommands;
import io.systole.tools.coordination.StoreClientCommand;
import io.systole.tools.metrics.MetricsCommand;
import io.systole.tools.node.FenceCommands;
import io.systole.tools.node.NodeCommands;
import io.systole.tools.options.OptionsCommand;
import io.systole.tools.rehearse.RehearseCommand;
import io.systole.tools.remote.RemoteAccountCommand;
import io.systole.tools.report.IncidentsCommand;
import io.systole.tools.report.ReportCommand;
import io.systole.tools.report.TimelineCommand;
import io.systole.tools.resource.AgentCommands;
import io.systole.tools.resource.FailureHandlingCommands;
import io.systole.tools.resource.ResourceCommands;
import io.systole.tools.resource.ResourceEditCommands;
import io.systole.tools.rules.RuleCommand;
import io.systole.tools.simulate.SimulateCommand;
import io.systole.tools.status.ResourceShowCommand;
import io.systole.tools.status.StatusCommand;
import io.systole.tools.status.StatusLists;
import io.systole.tools.status.SystemdUnitStatusCommand;
import io.systole.tools.store.StoreConsentCommand;
import io.systole.tools.store.StoreRestoreCommand;
import io.systole.tools.store.StoreSnapshotCommand;
import io.systole.tools.store.StoreStatusCommand;
import io.systole.tools.takeover.TakeoverCommand;
import io.systole.tools.trace.TraceCommands;
import io.systole.tools.verify.VerifyCommand;
import io.systole.tools.why.DiagramCommand;
import io.systole.tools.why.PlanCommand;
import io.systole.tools.why.WhyCommand;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * All commands by name: this module's commands, and those that other modules provide as services of
 * the type {@link Command}.
 *
 * <p>The search for services opens every jar of the class path, which delays the start. So it is
 * done only for a name that this module does not know, and to list all commands.
 */
final class CommandTable {

  /** Longest name of a command, in words. */
  private static final int MAX_WORDS = 2;

  private static final int MAX_SUGGESTIONS = 3;

  private final ImmutableSortedMap<String, Command> own;
  private final Supplier<ImmutableSortedMap<String, Command>> all;

  private CommandTable(
      ImmutableSortedMap<String, Command> own, Supplier<? extends Iterable<Command>> others) {
    this.own = own;
    this.all =
        Suppliers.memoize(
            () -> byWords(ImmutableList.copyOf(Iterables.concat(own.values(), others.get()))));
  }

  static CommandTable all() {
    return of(
        ImmutableList.<Command>builder()
            .addAll(ClusterCommands.all())
            .add(new StatusCommand())
            .addAll(StatusLists.all())
            .add(new ResourceShowCommand(), new SystemdUnitStatusCommand())
            .add(new CibQueryCommand(), new CibLogCommand(), new CibShowCommand())
            .addAll(NodeCommands.all())
            .addAll(CibCommands.all())
            .addAll(ResourceCommands.all())
            .addAll(FailureHandlingCommands.all())
            .addAll(AgentCommands.all())
            .addAll(FenceCommands.all())
            .addAll(AlertCommands.all())
            .addAll(ResourceEditCommands.all())
            .addAll(ConstraintCommands.all())
            .addAll(SettingCommands.all())
            .addAll(TagCommands.all())
            .addAll(TicketCommands.all())
            .addAll(AclCommands.all())
            .addAll(SecretCommands.all())
            .addAll(FenceLevelCommands.all())
            .add(new ExportCommand(), new ApplyCommand(CommandTable::parser))
            .add(new MetricsCommand())
            .addAll(ConsoleCommands.all())
            .add(new ReportCommand())
            .add(new TimelineCommand())
            .add(new IncidentsCommand())
            .add(new TakeoverCommand())
            .add(new VerifyCommand())
            .add(new CibFileUpgradeCommand())
            .add(new OptionsCommand())
            .add(new RuleCommand())
            .add(new SimulateCommand())
            .add(new WhyCommand())
            .add(new PlanCommand())
            .add(new DiagramCommand())
            .add(new RehearseCommand())
            .add(new RemoteAccountCommand())
            .addAll(StoreClientCommand.all())
            .add(new StoreStatusCommand(), new StoreConsentCommand())
            .add(new StoreSnapshotCommand(), new StoreRestoreCommand())
            .addAll(TraceCommands.all())
            .build(),
        () -> ServiceLoader.load(Command.class));
  }

  /**
   * Creates a table of commands.
   *
   * @param others supplies further commands. It is called at most once: for a name that is not in
   *     {@code own}, or to list all commands
   */
  static CommandTable of(Iterable<Command> own, Supplier<? extends Iterable<Command>> others) {
    return new CommandTable(byWords(own), others);
  }

  private static ImmutableSortedMap<String, Command> byWords(Iterable<Command> commands) {
    ImmutableSortedMap.Builder<String, Command> byWords = ImmutableSortedMap.naturalOrder();
    commands.forEach(command -> byWords.put(command.usage().words(), command));
    return byWords.buildOrThrow();
  }

  ImmutableSortedMap<String, Command> commands() {
    return all.get();
  }

  record Match(Command command, List<String> rest) {}

  /** The command that {@code args} begin with. The longest name wins. */
  Optional<Match> match(List<String> args) {
    return match(own, args).or(() -> match(commands(), args));
  }

  private static Optional<Match> match(
      ImmutableSortedMap<String, Command> commands, List<String> args) {
    for (int words = Math.min(MAX_WORDS, args.size()); words > 0; words--) {
      Command command = commands.get(String.join(" ", args.subList(0, words)));
      if (command != null) {
        return Optional.of(new Match(command, args.subList(words, args.size())));
      }
    }
    return Optional.empty();
  }

  ImmutableList<Command> group(String word) {
    return commands().values().stream()
        .filter(command -> command.usage().words().startsWith(word + " "))
        .collect(ImmutableList.toImmutableList());
  }

  AdminException unknown(List<String> args) {
    String first = args.getFirst();
    ImmutableList<Command> group = group(first);
    if (!group.isEmpty() && args.size() > 1) {
      List<String> seconds =
          group.stream().map(command -> Systole.split(command.usage().words()).get(1)).toList();
      return AdminException.usage(
          "there is no command '" + first + " " + args.get(1) + "'",
          NameSuggestions.sentence(args.get(1), seconds));
    }
    return AdminException.usage("there is no command '" + first + "'", suggestion(first));
  }

  /** A parser for {@code systole apply}, whose input file has one command per line. */
  private static WantedConfiguration.Parser parser(Context context) {
    CommandTable table = all();
    return words -> {
      if (words.isEmpty()) {
        throw AdminException.usage(
            "the command is missing", "See: systole export --output-as=commands");
      }
      Match match = table.match(words).orElseThrow(() -> table.unknown(words));
      if (!(match.command() instanceof EditCommand command)) {
        throw AdminException.usage(
            "'" + match.command().usage().words() + "' does not describe a configuration",
            "Use the commands that 'systole export --output-as=commands' prints.");
      }
      return command.edit(context, Systole.parse(command, match.rest()));
    };
  }

  /** Suggests commands for an unknown word, such as "resource switchover" for "switchover". */
  private String suggestion(String word) {
    List<String> ending =
        commands().keySet().stream().filter(words -> words.endsWith(" " + word)).toList();
    List<String> firsts =
        commands().keySet().stream().map(words -> Systole.split(words).getFirst()).toList();
    List<String> near = SpellingSuggestions.nearest(word, firsts, MAX_SUGGESTIONS);
    List<String> meant = !ending.isEmpty() ? ending : !near.isEmpty() ? near : endingNear(word);
    return meant.isEmpty()
        ? "See: systole help"
        : "Did you mean " + String.join(" or ", meant) + "?";
  }

  private List<String> endingNear(String word) {
    List<String> lasts =
        commands().keySet().stream().map(words -> Systole.split(words).getLast()).toList();
    List<String> near = SpellingSuggestions.nearest(word, lasts, 1);
    return commands().keySet().stream()
        .filter(words -> near.contains(Systole.split(words).getLast()))
        .toList();
  }
}

package io.systole.tools;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import io.systole.tools.command.Command;
import io.systole.tools.simulate.SimulateCommand;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** Generates the shell completion from the usage of each command. */
final class ShellCompletion {

  /**
   * Bash functions that complete names from the CIB. The shell never expands these names. Each call
   * of {@code systole KIND list} starts a JVM, so the search stops at the first kind with a match.
   * Fence devices are offered only if nothing else matches.
   */
  private static final String NAMES =
      """
      _systole_names() {
        local kind name rest devices=()
        for kind; do
          while read -r name rest; do
            [[ $name == "${COMP_WORDS[COMP_CWORD]}"* ]] || continue
            printf -v name %q "$name"
            if [[ $rest == stonith:* ]]; then devices+=("$name"); else COMPREPLY+=("$name"); fi
          done < <(systole "$kind" list 2>/dev/null)
          ((${#COMPREPLY[@]} == 0)) || return 0
        done
        COMPREPLY=("${devices[@]}")
      }
      # $1: the number of the command's words; $2: its options with a value; then the kinds of
      # each argument. The last one stands for all further arguments.
      _systole_argument() {
        local at=$(($1 + 1)) valued=" $2 " word before
        shift 2
        for (( ; at <= COMP_CWORD; at++)); do
          word=${COMP_WORDS[at]} before=${COMP_WORDS[at-1]}
          if [[ $word == [-=]* || $before == = || $valued == *" $before "* ]]; then
            ((at < COMP_CWORD)) || return 0
          elif ((at < COMP_CWORD && $# > 1)); then
            shift
          fi
        done
        _systole_names $1
      }
      _systole_values() {
        case $3 in
          -r | --resource) _systole_names resource ;;
          -N | --node) _systole_names node ;;
        esac
      }
      """;

  private ShellCompletion() {}

  /** A script for bash: {@code . <(systole completion)}. */
  static String bash(CommandTable table) {
    TreeMap<String, SortedSet<String>> next = new TreeMap<>();
    next.put("", new TreeSet<>(List.of("completion", "help", "version")));
    for (String words : table.commands().keySet()) {
      var split = Systole.split(words);
      next.computeIfAbsent("", w -> new TreeSet<>()).add(split.getFirst());
      if (split.size() > 1) {
        next.computeIfAbsent(split.getFirst(), w -> new TreeSet<>()).add(split.get(1));
      }
    }
    StringBuilder out = new StringBuilder();
    out.append(NAMES);
    out.append("_systole() {\n");
    out.append("  local word=${COMP_WORDS[COMP_CWORD]} choices= options= arguments=()\n");
    out.append("  case \"${COMP_WORDS[*]:1:COMP_CWORD-1}\" in\n");
    next.forEach((words, choices) ->
        choice("\"" + words + "\" | \"" + ("help " + words).strip() + "\"", choices, out));
    // Longer names come first, because the case pattern "fence"* also matches "fence-test".
    for (Command command : table.commands().descendingMap().values()) {
      Options options = Systole.optionsOf(command);
      out.append(
          lenientFormat(
              "    \"%s\"*) options=\"%s\" arguments=(%s '%s' %s) ;;\n",
              command.usage().words(),
              String.join(" ", options(options)),
              Systole.split(command.usage().words()).size(),
              withValue(options),
              kinds(command)));
    }
    out.append("  esac\n");
    out.append("  [[ $word != -* ]] || choices=$options\n");
    out.append("  COMPREPLY=($(compgen -W \"$choices\" -- \"$word\"))\n");
    out.append("  ((${#arguments[@]} == 0)) || _systole_argument \"${arguments[@]}\"\n");
    out.append("}\n");
    out.append("complete -o default -F _systole systole\n");
    PacemakerCommands.all().forEach(command -> ofProgram(command.name(), command.options(), out));
    ofProgram("crm_simulate", new SimulateCommand().usage().options(), out);
    return out.toString();
  }

  private static void choice(String pattern, SortedSet<String> choices, StringBuilder out) {
    out.append("    ").append(pattern).append(") choices=\"");
    out.append(String.join(" ", choices)).append("\" ;;\n");
  }

  /** For each argument, the kinds of objects that it can name, such as {@code 'resource node'}. */
  private static String kinds(Command command) {
    List<String> places =
        switch (command.usage().words()) {
          case "constraint update" -> List.of("CONSTRAINT");
          case "constraint delete" -> List.of("CONSTRAINT...");
          case "constraint add" -> List.of("KIND", "RESOURCE|NODE...");
          case "why" -> List.of("RESOURCE|NODE", "on", "NODE");
          default -> Systole.split(command.usage().arguments());
        };
    return Stream.concat(
            places.stream(), Stream.of("").filter(_ -> !places.getLast().contains("...")))
        .map(place ->
            Stream.of("RESOURCE", "NODE", "TAG", "TICKET", "CONSTRAINT", "ALERT")
                .filter(place::contains)
                .map(Ascii::toLowerCase)
                .collect(Collectors.joining(" ", "'", "'")))
        .collect(Collectors.joining(" "));
  }

  private static String withValue(Options options) {
    return options.getOptions().stream()
        .filter(Option::hasArg)
        .flatMap(one ->
            Stream.concat(
                Stream.of("--" + one.getLongOpt()),
                Stream.ofNullable(one.getOpt()).map("-"::concat)))
        .collect(Collectors.joining(" "));
  }

  private static void ofProgram(String name, Options options, StringBuilder out) {
    out.append(
        lenientFormat(
            "complete -o default -F _systole_values -W '%s' %s\n",
            String.join(" ", options(options)), name));
  }

  private static SortedSet<String> options(Options options) {
    return options.getOptions().stream()
        .map(option -> "--" + option.getLongOpt())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}

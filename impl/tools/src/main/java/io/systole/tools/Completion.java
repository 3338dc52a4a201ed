package io.systole.tools;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.tools.pacemaker.PacemakerCommands;
import io.systole.tools.simulate.SimulateCommand;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** Shell completion, made from the commands' own tables. */
final class Completion {

  /** Names come from the CIB, so they never pass through the shell's expansions. */
  private static final String NAMES =
      """
      _systole_names() {
        local kind name rest
        for kind; do
          while read -r name rest; do
            [[ $name != "${COMP_WORDS[COMP_CWORD]}"* ]] || COMPREPLY+=("$(printf %q "$name")")
          done < <(systole "$kind" list 2>/dev/null)
        done
      }
      _systole_values() {
        case $3 in
          -r | --resource) _systole_names resource ;;
          -N | --node) _systole_names node ;;
        esac
      }
      """;

  private Completion() {}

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
    out.append("  local word=${COMP_WORDS[COMP_CWORD]} choices= kinds=\n");
    out.append("  case \"${COMP_WORDS[*]:1:COMP_CWORD-1}\" in\n");
    ImmutableSortedMap.copyOf(next)
        .forEach((words, choices) -> choice("\"" + words + "\"", choices, out));
    for (Command command : table.commands().values()) {
      out.append(
          lenientFormat(
              "    \"%s\"*) choices=\"%s\" kinds='%s' ;;\n",
              command.usage().words(),
              String.join(" ", options(Systole.optionsOf(command))),
              kinds(command)));
    }
    out.append("  esac\n");
    out.append("  COMPREPLY=($(compgen -W \"$choices\" -- \"$word\"))\n");
    out.append("  [[ $word == -* ]] || _systole_names $kinds\n");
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

  private static String kinds(Command command) {
    if (command.usage().words().matches("constraint (update|delete)")) {
      return "constraint";
    }
    return Stream.of("RESOURCE", "NODE", "TAG", "TICKET")
        .filter(command.usage().arguments()::contains)
        .map(Ascii::toLowerCase)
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

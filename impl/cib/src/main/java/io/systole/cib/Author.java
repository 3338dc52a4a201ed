package io.systole.cib;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;

/**
 * The author of a configuration change. Clients declare it themselves, so it must never be used to
 * grant rights. See docs/adr/0067.
 */
public sealed interface Author {

  /** The authors that have no fields, unlike an agent, a program or a command. */
  enum Simple implements Author {
    /** An administrator who uses Systole's own commands, the console or the API. */
    ADMINISTRATOR,
    /** A user of Pacemaker's commands: an administrator, or a script such as a database's hook. */
    SCRIPT,
    /** A daemon of the cluster. */
    CLUSTER
  }

  /** The agent of a resource, or a process that the agent has started. */
  record Agent(String resource) implements Author {}

  /** An outside program that keeps state in the configuration, such as {@code DRBD}. */
  record Program(String name) implements Author {}

  /**
   * A running command that makes a temporary change, such as a ban. The command leaves {@code node}
   * and {@code connection} empty, and the CIB manager fills them in.
   *
   * @param node the node whose CIB manager the command is connected to
   * @param connection the id of that connection, which is never reused
   * @param target a node's name, or empty. If that node is lost, the change is undone
   */
  record Command(String node, String connection, String target) implements Author {}

  /** The author as written in messages and in the CIB. */
  default String text() {
    return switch (this) {
      case Simple.ADMINISTRATOR -> "administrator";
      case Simple.SCRIPT -> "script";
      case Simple.CLUSTER -> "cluster";
      case Agent agent -> "agent " + agent.resource();
      case Program program -> "program " + program.name();
      case Command command ->
          "command"
              + field("node", command.node())
              + field("connection", command.connection())
              + field("target", command.target());
    };
  }

  /** The author in words for a message, such as "the agent of web". */
  default String words() {
    return switch (this) {
      case Simple.ADMINISTRATOR, Simple.SCRIPT -> "an administrator";
      case Simple.CLUSTER -> "the cluster";
      case Agent agent -> "the agent of " + agent.resource();
      case Program program -> program.name();
      case Command _ -> "a running command";
    };
  }

  default boolean isAdministrator() {
    return equals(Simple.ADMINISTRATOR) || equals(Simple.SCRIPT);
  }

  /** Parses the output of {@link #text}; empty for a kind of author unknown to this version. */
  static Optional<Author> parse(String text) {
    List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text);
    Optional<String> name = words.stream().skip(1).findFirst().filter(Author::isShort);
    return switch (words.isEmpty() ? "" : words.getFirst()) {
      case "administrator" -> Optional.of(Simple.ADMINISTRATOR);
      case "script" -> Optional.of(Simple.SCRIPT);
      case "cluster" -> Optional.of(Simple.CLUSTER);
      case "agent" -> name.map(Agent::new);
      case "program" -> name.map(Program::new);
      case "command" ->
          Optional.of(
              new Command(
                  value("node", words), value("connection", words), value("target", words)));
      default -> Optional.empty();
    };
  }

  private static String field(String name, String value) {
    return value.isEmpty() ? "" : " " + name + "=" + value;
  }

  private static String value(String name, List<String> words) {
    return words.stream()
        .filter(word -> word.startsWith(name + "=") && isShort(word))
        .map(word -> word.substring(name.length() + 1))
        .findFirst()
        .orElse("");
  }

  /** Limits the length of a parsed name. Every resource id and node name fits this limit. */
  private static boolean isShort(String word) {
    return word.length() <= 300;
  }
}

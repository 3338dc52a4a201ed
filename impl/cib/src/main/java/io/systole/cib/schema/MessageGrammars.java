package io.systole.cib.schema;

import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The grammars of messages, output and a node's configuration, by their files in {@code schemas}.
 * Each is compiled when it is first asked for, and then shared; safe to use from any thread.
 */
public final class MessageGrammars {

  private static final MessageGrammars SHARED = new MessageGrammars();

  /** As many as there are files. */
  private final ConcurrentHashMap<String, Grammar> compiled = new ConcurrentHashMap<>();

  private MessageGrammars() {}

  public static MessageGrammars shared() {
    return SHARED;
  }

  /**
   * The grammar of a daemon's messages: hello, requests, replies and events.
   *
   * @return empty if nothing is written down of such a role
   */
  public Optional<Grammar> ofRole(String role) {
    return of("ipc/" + role + ".rnc");
  }

  /**
   * The grammar of what a program writes for {@code --output-as=xml}.
   *
   * @param program as in {@code crm_mon} or {@code systole-status}
   * @return empty if nothing is written down of such a program
   */
  public Optional<Grammar> ofOutput(String program) {
    return of("output/" + program + ".rnc");
  }

  /** The grammar of {@code systole.xml}, the configuration of a node. */
  public Grammar ofNode() {
    return of("systole.rnc").orElseThrow();
  }

  private Optional<Grammar> of(String file) {
    if (!SchemaFiles.exists(file)) {
      return Optional.empty();
    }
    return Optional.of(
        compiled.computeIfAbsent(file, name -> Grammar.compile(name, "schemas/" + name)));
  }
}

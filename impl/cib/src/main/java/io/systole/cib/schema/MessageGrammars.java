package io.systole.cib.schema;

import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Provides the grammars for messages, command output and a node's configuration. Each grammar is
 * compiled from its file in {@code schemas} on first use, and then shared. Thread-safe.
 */
public final class MessageGrammars {

  private static final MessageGrammars SHARED = new MessageGrammars();

  /** The cache of compiled grammars. Its size is bounded by the number of files. */
  private final ConcurrentHashMap<String, Grammar> compiled = new ConcurrentHashMap<>();

  private MessageGrammars() {}

  public static MessageGrammars shared() {
    return SHARED;
  }

  /** The grammar of all messages on a daemon's socket; empty if the role has no grammar file. */
  public Optional<Grammar> ofRole(String role) {
    return of("ipc/" + role + ".rnc");
  }

  /** The grammar of {@code systole.xml}, the configuration of a node. */
  public Grammar ofNode() {
    return of("systole.rnc").orElseThrow();
  }

  /** The grammar in a file below {@code schemas}; empty if there is no such file. */
  public Optional<Grammar> of(String file) {
    if (!SchemaFiles.exists(file)) {
      return Optional.empty();
    }
    return Optional.of(
        compiled.computeIfAbsent(file, name -> Grammar.compile(name, "schemas/" + name)));
  }
}

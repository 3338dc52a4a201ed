package io.systole.daemons.runtime;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Finding;
import io.systole.cib.schema.Grammar;
import io.systole.cib.schema.MessageGrammars;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.MessageCheck;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Validates a role's messages against {@code schemas/ipc/ROLE.rnc}. Messages from clients are
 * always validated. Messages from the role itself, or from another daemon of the same build, are
 * validated only in strict mode, as in tests and the demo. Only a bug can make those messages
 * invalid, and a bug of that kind should not stop production. The mode is on if the property {@code
 * systole.messages} or the variable {@code SYSTOLE_MESSAGES} is {@code strict}.
 */
public final class MessageGrammar implements MessageCheck {

  /** Marks the log line that reports an invalid message sent by this role. */
  static final String VIOLATION = "schema-violation";

  /** How many levels of XML nesting are validated. Deeper elements are payload. */
  private static final int DEPTH = 4;

  private static final String STRICT = "strict";
  private static final int LONGEST_QUOTE = 600;

  /**
   * Requests from these clients skip the schema validation, because they contain no user input. The
   * last one is a command inside an agent, which asks the executor to pause the agent's timeout. An
   * executor usually has no other clients, so it never compiles its schema. Compiling would delay
   * an agent's first CIB change by 0.15 s.
   */
  private static final ImmutableSet<String> OWN_CLIENTS =
      ImmutableSet.of("controller", "supervisor", ConnectedClient.WAITING_AGENT);

  private final String role;
  private final String build;
  private final Supplier<Optional<Grammar>> grammar;
  private final boolean strict;
  private final Logger log;

  private MessageGrammar(RoleContext context) {
    this.role = context.role();
    this.build = context.build();
    this.grammar = Suppliers.memoize(() -> MessageGrammars.shared().ofRole(context.role()));
    this.strict = isStrict();
    this.log = context.log();
  }

  /**
   * Returns the validator of a role's messages. A role without a grammar may send and receive
   * anything. The grammar is compiled at the first message, so that the role starts sooner.
   */
  public static MessageCheck of(RoleContext context) {
    return new MessageGrammar(context);
  }

  @Override
  public boolean concerns(ConnectedClient client) {
    return strict
        || !isOwn(client.role(), client.build().equals(build), client.credentials().user());
  }

  static boolean isOwn(String role, boolean sameBuild, String user) {
    return OWN_CLIENTS.contains(role) && sameBuild && user.equals(System.getProperty("user.name"));
  }

  private ImmutableList<Finding> faults(Element message) {
    return grammar.get().map(known -> known.judge(message, DEPTH)).orElse(ImmutableList.of());
  }

  private static boolean isStrict() {
    return STRICT.equals(System.getProperty("systole.messages"))
        || STRICT.equals(System.getenv("SYSTOLE_MESSAGES"));
  }

  @Override
  public Optional<IpcError> ofClient(Element message) {
    return faults(message).stream().findFirst().map(fault -> bad(message, fault));
  }

  @Override
  public Optional<IpcError> ofServer(Element message) {
    if (!strict) {
      return Optional.empty();
    }
    ImmutableList<Finding> faults = faults(message);
    if (faults.isEmpty()) {
      return Optional.empty();
    }
    IpcError error =
        new IpcError(
            VIOLATION,
            lenientFormat(
                "%s sent a message that its grammar does not allow: %s",
                role, faults.getFirst().where() + ": " + faults.getFirst().reason()),
            faults.getFirst().remedy());
    log.log(Level.SEVERE, "{0}: {1}; it was {2}", new Object[] {VIOLATION, error, quote(message)});
    return Optional.of(error);
  }

  private IpcError bad(Element message, Finding fault) {
    boolean unknown =
        message.is("request")
            && message.children().stream()
                .anyMatch(body ->
                    fault.reason().startsWith("element \"" + body.name() + "\" not allowed"));
    if (unknown) {
      return IpcError.unknownRequest(role, message.children().getFirst().name());
    }
    return new IpcError("bad-request", fault.where() + ": " + fault.reason(), fault.remedy());
  }

  private static String quote(Element message) {
    return Ascii.truncate(message.toString(), LONGEST_QUOTE, "...");
  }
}

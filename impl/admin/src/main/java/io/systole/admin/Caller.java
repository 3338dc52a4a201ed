package io.systole.admin;

import io.systole.agents.AgentCall;
import io.systole.cib.Author;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The program that asks a question or requests an action.
 *
 * @param command the program's name, which the daemons record
 * @param environment the value of each variable, such as {@code CIB_user}; empty if it is not set
 * @param takesAdvice whether each change is checked for likely mistakes
 * @param notices receives warnings, and the reasons of long waits, as lines
 */
public record Caller(
    String command,
    UnaryOperator<String> environment,
    boolean takesAdvice,
    Consumer<String> notices) {

  /**
   * The author that is recorded for this caller's changes. Environment variables show whether an
   * agent or DRBD runs the command.
   */
  public Author author() {
    if (!environment.apply("DRBD_RESOURCE").isEmpty()) {
      return new Author.Program("DRBD");
    }
    if (!agentsResource().isEmpty()) {
      return new Author.Agent(agentsResource());
    }
    return command.equals("systole") || command.equals("console")
        ? Author.Simple.ADMINISTRATOR
        : Author.Simple.SCRIPT;
  }

  /** If an agent runs this command, the id of the agent's resource. Otherwise empty. */
  public String agentsResource() {
    return environment.apply("OCF_RESOURCE_INSTANCE");
  }

  /** Whether the caller was started by an agent that is validating values for a preview. */
  public boolean isInPreview() {
    return environment.apply("OCF_RESKEY_" + AgentCall.PREVIEW).equals("true");
  }

  /** A variable of the process's environment; empty if it is not set. */
  public static String ofProcess(String variable) {
    String value = System.getenv(variable);
    return value == null ? "" : value;
  }
}

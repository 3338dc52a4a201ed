package io.systole.admin;

import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The program that asks a question or requests an action.
 *
 * @param command its name, which the daemons record
 * @param environment the value of each variable, such as {@code CIB_user}; empty if it is not set
 * @param takesAdvice whether each change is checked for likely mistakes
 * @param notices receives warnings, and the reasons of long waits, as lines
 */
public record Caller(
    String command,
    UnaryOperator<String> environment,
    boolean takesAdvice,
    Consumer<String> notices) {

  /** A variable of the process's environment; empty if it is not set. */
  public static String ofProcess(String variable) {
    String value = System.getenv(variable);
    return value == null ? "" : value;
  }
}

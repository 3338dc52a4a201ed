package io.systole.admin;

import java.util.Collection;

/** A question or action has failed. The failure has a kind, a message and a remedy. */
public class AdminException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The kinds of failure. A command that fails exits with the status of the same name. */
  public enum Kind {
    ERROR,
    /** A value is wrong. */
    INVALID_PARAMETER,
    /** The caller lacks the right. */
    NOT_ALLOWED,
    /** An agent or a program is missing. */
    NOT_INSTALLED,
    /** The request is incomplete or contradicts itself. */
    USAGE,
    /** An input has the wrong form. */
    DATA,
    /** An input cannot be read. */
    NO_INPUT,
    /** The cluster or a daemon does not run. */
    UNAVAILABLE,
    SOFTWARE,
    /** An output file cannot be written. */
    CANNOT_CREATE,
    /** A configuration is invalid, or would become so. */
    CONFIGURATION,
    /** A daemon ended before it answered. */
    DISCONNECTED,
    /** The configuration has changed meanwhile. */
    OLD,
    NO_SUCH,
    NO_QUORUM,
    /** The action could do harm, and was not forced. */
    UNSAFE,
    /** The name is in use. */
    EXISTS,
    /** The name matches several things. */
    MULTIPLE,
    TIMEOUT
  }

  private final Kind kind;
  private final String problem;
  private final String remedy;

  /**
   * Creates a failure.
   *
   * @param problem the error message, which names the affected object and the wrong value
   * @param remedy a sentence for the administrator, or the empty string
   */
  public AdminException(Kind kind, String problem, String remedy) {
    super(problem);
    this.kind = kind;
    this.problem = problem;
    this.remedy = remedy;
  }

  public static AdminException usage(String problem, String remedy) {
    return new AdminException(Kind.USAGE, problem, remedy);
  }

  /** The failure for an unknown name. The remedy suggests similar names. */
  public static AdminException noSuch(String what, String name, Collection<String> known) {
    return new AdminException(
        Kind.NO_SUCH,
        "there is no " + what + " '" + name + "'",
        NameSuggestions.sentence(name, known));
  }

  public Kind kind() {
    return kind;
  }

  @Override
  public String getMessage() {
    return problem;
  }

  public String remedy() {
    return remedy;
  }
}

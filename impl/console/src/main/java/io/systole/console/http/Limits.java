package io.systole.console.http;

import java.time.Duration;

/** All limits of the console. The page docs/reference/http-api.md has the same table. */
public final class Limits {

  public static final int MAX_CONNECTIONS = 256;

  /** Of these, other machines may have so many. The rest is for this machine. */
  public static final int MAX_REMOTE_CONNECTIONS = 192;

  public static final int MAX_CONNECTIONS_PER_ADDRESS = 64;
  public static final int MAX_LINE_BYTES = 8 * 1024;
  public static final int MAX_HEADER_BYTES = 16 * 1024;
  public static final int MAX_BODY_BYTES = 128 * 1024;
  public static final int MAX_FIELDS = 1000;

  /** For a whole request to arrive, and for a client to accept an answer or an event. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  public static final int MAX_STREAMS = 48;
  public static final int MAX_STREAMS_PER_USER = 32;

  /** Questions that are computed at the same time. Each may hold several CIBs. */
  public static final int MAX_QUESTIONS = 3;

  public static final int MAX_ACTIONS = 8;
  public static final int MAX_REHEARSALS = 1;
  public static final Duration LONGEST_REHEARSAL = Duration.ofMinutes(2);

  /** How long a trace waits for the calls of an agent. */
  public static final Duration LONGEST_TRACE = Duration.ofSeconds(45);

  /** How long a request waits for its turn. */
  public static final Duration QUEUE = Duration.ofSeconds(20);

  public static final Duration LINK = Duration.ofMinutes(5);
  public static final Duration IDLE_SESSION = Duration.ofMinutes(30);
  public static final Duration LONGEST_SESSION = Duration.ofHours(12);

  /** Links, sessions and tokens are counted apart. */
  public static final int MAX_PER_USER = 32;

  public static final int MAX_OF_ALL_USERS = 1024;

  /** Sessions with collected edits. Those of one have at most {@link #MAX_BODY_BYTES}. */
  public static final int MAX_COLLECTING_SESSIONS = 128;

  public static final int MAX_TOKEN_DAYS = 3650;

  private Limits() {}
}

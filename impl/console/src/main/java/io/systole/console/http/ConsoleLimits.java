package io.systole.console.http;

import java.time.Duration;

/** All limits of the console. The page docs/reference/http-api.md has the same table. */
public final class ConsoleLimits {

  public static final int MAX_CONNECTIONS = 256;

  /** The most connections from other machines. It leaves some free for local clients. */
  public static final int MAX_REMOTE_CONNECTIONS = 192;

  public static final int MAX_CONNECTIONS_PER_ADDRESS = 64;
  public static final int MAX_LINE_BYTES = 8 * 1024;
  public static final int MAX_HEADER_BYTES = 16 * 1024;
  public static final int MAX_BODY_BYTES = 128 * 1024;
  public static final int MAX_FIELDS = 1000;

  /** The timeout for receiving a whole request, and for sending a response or an event. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  public static final int MAX_STREAMS = 48;
  public static final int MAX_STREAMS_PER_USER = 32;

  /** The most read requests served at once. Each one can hold several CIBs in memory. */
  public static final int MAX_QUESTIONS = 3;

  public static final int MAX_ACTIONS = 8;
  public static final int MAX_REHEARSALS = 1;
  public static final Duration LONGEST_REHEARSAL = Duration.ofMinutes(2);

  /** How long a request to trace a resource's agent waits for calls of that agent. */
  public static final Duration LONGEST_TRACE = Duration.ofSeconds(45);

  /** How long a request waits if the limit of concurrent requests is reached. */
  public static final Duration QUEUE = Duration.ofSeconds(20);

  public static final Duration LINK = Duration.ofMinutes(5);
  public static final Duration IDLE_SESSION = Duration.ofMinutes(30);
  public static final Duration LONGEST_SESSION = Duration.ofHours(12);

  /** The most login links, sessions and tokens per user. Each kind is counted separately. */
  public static final int MAX_PER_USER = 32;

  public static final int MAX_OF_ALL_USERS = 1024;

  /**
   * The most sessions that can collect a batch of edits. Each batch is limited to {@link
   * #MAX_BODY_BYTES}.
   */
  public static final int MAX_COLLECTING_SESSIONS = 128;

  public static final int MAX_TOKEN_DAYS = 3650;

  private ConsoleLimits() {}
}

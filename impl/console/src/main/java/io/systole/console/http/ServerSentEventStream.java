package io.systole.console.http;

import io.systole.admin.AdminException;
import java.io.IOException;

/** The sending end of a stream of server-sent events. */
@FunctionalInterface
public interface ServerSentEventStream {

  /**
   * Sends an event. The data may have several lines.
   *
   * @throws IOException if the client has gone, is too slow, or is not authorized anymore
   */
  void send(String name, String data) throws IOException;

  /** Produces the events of one stream. The stream ends when {@code run} returns. */
  @FunctionalInterface
  interface Source {
    void run(ServerSentEventStream events) throws IOException, AdminException;
  }
}

package io.systole.ipc;

import io.systole.xml.Element;
import java.util.concurrent.CompletableFuture;

/** A daemon's connection to another daemon. No method blocks. */
public interface AsyncClient extends AutoCloseable {

  /**
   * Sends a request, and completes {@code answer} with the reply or an {@link IpcException}. A
   * callback that was attached to {@code answer} before this call runs before any later reply or
   * event of the server is handled.
   */
  void send(Element body, CompletableFuture<Element> answer);

  /**
   * Sends a request. Unlike with {@link #send}, the server's later events can be handled before a
   * callback that is attached to the returned future.
   */
  default CompletableFuture<Element> requestAsync(Element body) {
    CompletableFuture<Element> answer = new CompletableFuture<>();
    send(body, answer);
    return answer;
  }

  @Override
  void close();
}

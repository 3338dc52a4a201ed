package io.systole.ipc;

import io.systole.xml.Element;
import java.util.concurrent.CompletableFuture;

/** A daemon's connection to another daemon. No method blocks. */
public interface AsyncClient extends AutoCloseable {

  /**
   * Sends a request, and completes {@code answer} with the reply or an {@link IpcException}. Attach
   * callbacks to {@code answer} before this call. They then run before the client handles any later
   * message from the server.
   */
  void send(Element body, CompletableFuture<Element> answer);

  /**
   * Sends a request, and returns a future for the reply. The client might handle later events
   * before the future's callbacks run. Use {@link #send} if that order matters.
   */
  default CompletableFuture<Element> requestAsync(Element body) {
    CompletableFuture<Element> answer = new CompletableFuture<>();
    send(body, answer);
    return answer;
  }

  @Override
  void close();
}

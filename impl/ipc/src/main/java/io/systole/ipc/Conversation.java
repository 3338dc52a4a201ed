package io.systole.ipc;

import io.systole.xml.Element;
import java.util.concurrent.CompletableFuture;

/** A daemon's connection to another daemon. No method blocks. */
public interface Conversation extends AutoCloseable {

  /**
   * Sends a request. Actions that depend on {@code answer} already run in the server's order of
   * replies and events. It fails with an {@link IpcException}.
   */
  void send(Element body, CompletableFuture<Element> answer);

  /** Sends a request. Later events can overtake an action that is added to the returned future. */
  default CompletableFuture<Element> requestAsync(Element body) {
    CompletableFuture<Element> answer = new CompletableFuture<>();
    send(body, answer);
    return answer;
  }

  @Override
  void close();
}

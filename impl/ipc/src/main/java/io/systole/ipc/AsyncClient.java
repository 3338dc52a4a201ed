package io.systole.ipc;

import io.systole.xml.Element;
import java.util.concurrent.CompletableFuture;

/** A daemon's connection to another daemon. No method blocks. */
public interface AsyncClient extends AutoCloseable {

  /**
   * Sends a request. Callbacks that are already attached to {@code answer} run in the server's
   * order of replies and events. On an error, {@code answer} fails with an {@link IpcException}.
   */
  void send(Element body, CompletableFuture<Element> answer);

  /** Sends a request. Later events can overtake a callback attached to the returned future. */
  default CompletableFuture<Element> requestAsync(Element body) {
    CompletableFuture<Element> answer = new CompletableFuture<>();
    send(body, answer);
    return answer;
  }

  @Override
  void close();
}

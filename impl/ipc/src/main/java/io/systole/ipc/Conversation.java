package io.systole.ipc;

import io.systole.xml.Element;
import java.util.concurrent.CompletableFuture;

/** A daemon's connection to another daemon. Neither method blocks. */
public interface Conversation extends AutoCloseable {

  /** Sends a request. The future fails with an {@link IpcException}. */
  CompletableFuture<Element> requestAsync(Element body);

  @Override
  void close();
}

package io.systole.daemons.executor;

import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.util.function.Consumer;

/**
 * An {@code <execute>}, {@code <cancel>}, {@code <forget-failure>} or {@code <validate>}, from a
 * local socket or from the host of a remote node. It is answered once.
 */
record ExecutorRequest(Element body, Consumer<Element> reply, Consumer<IpcError> fail) {

  static ExecutorRequest of(IpcRequest request) {
    return new ExecutorRequest(request.body(), request::reply, request::fail);
  }
}

package io.systole.daemons.executor;

import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.util.function.Consumer;

/**
 * A request to an executor, such as to run or cancel an operation, with callbacks for its one
 * answer. It comes from a local socket or from the host of a remote node.
 */
record ExecutorRequest(Element body, Consumer<Element> reply, Consumer<IpcError> fail) {

  static ExecutorRequest of(IpcRequest request) {
    return new ExecutorRequest(request.body(), request::reply, request::fail);
  }
}

package io.systole.ipc;

import io.systole.xml.Element;

/**
 * A request from a peer. It is answered exactly once, from any thread, now or much later; an answer
 * to a peer that has gone is dropped.
 */
public interface IpcRequest {

  Element body();

  ConnectedClient peer();

  /**
   * Reports that the request succeeded.
   *
   * @throws IllegalStateException if the request was answered before
   */
  void reply(Element answer);

  /**
   * Reports that the request was not carried out.
   *
   * @throws IllegalStateException if the request was answered before
   */
  void fail(IpcError error);
}

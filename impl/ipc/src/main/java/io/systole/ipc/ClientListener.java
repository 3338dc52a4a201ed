package io.systole.ipc;

import io.systole.xml.Element;

/**
 * Receives the events that a server sends to a client. Called on the client's reading thread, one
 * call after another. A listener must return quickly, and never wait for a reply on that thread.
 */
public interface ClientListener {

  /** A listener that ignores everything, for clients that only send requests. */
  ClientListener NONE =
      new ClientListener() {
        @Override
        public void event(Element body) {}

        @Override
        public void closed(IpcException reason) {}
      };

  void event(Element body);

  /** The connection has ended, for a reason other than the client's own close. */
  void closed(IpcException reason);
}

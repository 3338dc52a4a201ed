package io.systole.ipc;

import io.systole.xml.Element;
import java.util.function.Supplier;

/** A client as its server sees it, from its first message until its connection ends. */
public interface ConnectedClient {
  /**
   * The client name of a command that an agent has started. Under this name, the command asks the
   * executor to pause the agent's timeout.
   */
  String WAITING_AGENT = "waiting-agent";

  /** The connection's number, which is unique within its server. */
  long number();

  /** The name under which the client has introduced itself. It is not authenticated. */
  String role();

  String build();

  /** The client's user and group, as the kernel reports them. */
  Credentials credentials();

  /**
   * Sends an event that must not be missed. Returns at once. A client with {@link
   * IpcLimits#maxQueued} unread messages is cut off, and must reconnect and ask for the whole
   * state.
   */
  void event(Element body);

  /**
   * Sends an event that supersedes older events with the same key. A slow client receives only the
   * latest, so this method never cuts a client off. Returns at once.
   */
  void latest(String key, Element body);

  /**
   * Queues a change of a document for the client, such as a CIB patchset, and returns at once. If
   * 64 changes are already waiting, one copy of the whole document replaces all further changes.
   * The queue therefore stays short, and a slow client need not be disconnected.
   *
   * @param key identifies the queued copy of the whole document, so that a newer copy replaces it
   * @param family the document's name, such as {@code cib}; each document has its own limit of 64
   */
  void change(String key, String family, Element change, Supplier<Element> whole);

  /** Sends the reason to the client and closes the connection. Returns at once. */
  void cutOff(IpcError why);

  boolean isOpen();
}

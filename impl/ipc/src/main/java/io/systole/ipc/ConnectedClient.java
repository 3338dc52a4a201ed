package io.systole.ipc;

import io.systole.xml.Element;
import java.util.function.Supplier;

/** A client as its server sees it, from the hello until its connection ends. */
public interface ConnectedClient {
  /**
   * The {@link #role} of a command that an agent has run, when the command asks the executor to
   * pause the agent's timeout.
   */
  String WAITING_AGENT = "waiting-agent";

  /** The connection's number, which is unique within its server. */
  long number();

  /** The name that the client gave in its hello. It is not authenticated. */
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
   * Sends an event with an object's changes since its last event. If 64 such events are already
   * queued, the client gets the object's newest whole state instead, so it is never cut off.
   * Returns at once.
   *
   * @param key the key of the whole state, as for {@link #latest}
   * @param family the name of the object that has changed
   * @param change the difference from the object's previous event
   * @param whole the supplier of the whole state, called if too many changes are queued
   */
  void change(String key, String family, Element change, Supplier<Element> whole);

  /** Sends the reason to the client and closes the connection. Returns at once. */
  void cutOff(IpcError why);

  boolean isOpen();
}

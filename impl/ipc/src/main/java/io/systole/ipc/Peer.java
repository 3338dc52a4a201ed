package io.systole.ipc;

import io.systole.xml.Element;
import java.util.function.Supplier;

/** A client as its server sees it, from the hello until its connection ends. */
public interface Peer {
  /** The {@link #role} of the connection on which an agent's command pauses its timeout. */
  String WAITING_AGENT = "waiting-agent";

  /** Differs between any two connections to one server. */
  long number();

  /**
   * The name that the client gave in its hello. It is for display only and is not authenticated.
   */
  String role();

  /** The client's build. */
  String build();

  /** The client's user and group, as the kernel reports them. */
  Credentials credentials();

  /**
   * Sends an event that must not be missed. Returns at once. A client that lets {@link
   * IpcLimits#maxQueued} messages pile up is cut off: it will connect again and ask for all.
   */
  void event(Element body);

  /**
   * Sends an event that makes older ones of the same key pointless: a slow client gets the latest
   * alone, so this never cuts it off. Returns at once.
   */
  void latest(String key, Element body);

  /**
   * Sends an event with the changes since the last one. A client for which 64 such events wait gets
   * the newest whole after them, so this never cuts it off. Returns at once.
   *
   * @param key of the whole, as for {@link #latest}
   * @param family names the thing that has changed
   * @param change made of the last event of the family
   * @param whole asked for if too many changes wait
   */
  void change(String key, String family, Element change, Supplier<Element> whole);

  /** Sends the reason to the client and closes the connection. Returns at once. */
  void cutOff(IpcError why);

  boolean isOpen();
}

package io.systole.daemons.runtime;

import io.systole.ipc.Peer;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/** The subscribers to a role's events. Only the role's event loop may use this. */
public final class Subscribers {

  private final Map<Long, Peer> peers = new LinkedHashMap<>();

  public void add(Peer peer) {
    peers.put(peer.number(), peer);
  }

  public void remove(Peer peer) {
    peers.remove(peer.number());
  }

  public boolean isEmpty() {
    return peers.isEmpty();
  }

  /** Sends an event to all subscribers; see {@link Peer#event}. */
  public void publish(Element event) {
    peers.values().forEach(peer -> peer.event(event));
  }
}

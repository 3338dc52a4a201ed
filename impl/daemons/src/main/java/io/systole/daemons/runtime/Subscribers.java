package io.systole.daemons.runtime;

import io.systole.ipc.ConnectedClient;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/** The subscribers to a role's events. Only the role's event loop may use this. */
public final class Subscribers {

  private final Map<Long, ConnectedClient> peers = new LinkedHashMap<>();

  public void add(ConnectedClient peer) {
    peers.put(peer.number(), peer);
  }

  public void remove(ConnectedClient peer) {
    peers.remove(peer.number());
  }

  public boolean isEmpty() {
    return peers.isEmpty();
  }

  /** Sends an event to all subscribers; see {@link ConnectedClient#event}. */
  public void publish(Element event) {
    peers.values().forEach(peer -> peer.event(event));
  }
}

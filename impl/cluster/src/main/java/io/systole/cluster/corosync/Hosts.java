package io.systole.cluster.corosync;

import java.util.Optional;

/** The machine's knowledge of names and addresses, for nodes that lack a name or an id. */
public interface Hosts {

  /** The name of this machine; empty if the kernel reports none. */
  String ownName();

  /** Whether an address or a name stands for an interface of this machine. */
  boolean isOwn(String address);

  /** The name of a numeric address. */
  Optional<String> nameOf(String address);

  /** The numeric IPv4 address of a name. */
  Optional<String> addressOf(String name);

  /** Asks the kernel and the resolver. */
  static Hosts system() {
    return SystemHosts.INSTANCE;
  }
}

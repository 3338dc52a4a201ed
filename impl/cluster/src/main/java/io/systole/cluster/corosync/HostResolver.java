package io.systole.cluster.corosync;

import java.util.Optional;

/** Looks up host names and addresses, for nodelist entries that lack a name or an id. */
public interface HostResolver {

  /** The name of this machine; empty if the kernel reports none. */
  String ownName();

  /** Whether an address or a name stands for an interface of this machine. */
  boolean isOwn(String address);

  Optional<String> nameOf(String address);

  Optional<String> addressOf(String name);

  static HostResolver system() {
    return SystemHostResolver.INSTANCE;
  }
}

package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.xml.Element;

/** A wait for a state of the cluster. {@link Session#await} runs it. */
public interface WaitForClusterState {

  /** Waits, and returns the first CIB that shows the wanted state. */
  Element on(ClusterClient cluster, Observer observer) throws AdminException;

  /** Receives the CIB while a command waits: after each change, and once a second. */
  @FunctionalInterface
  interface Observer {
    void see(Element cib) throws AdminException;
  }
}

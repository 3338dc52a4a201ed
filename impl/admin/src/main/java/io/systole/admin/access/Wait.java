package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.xml.Element;

/** A wait for a state of the cluster. {@link Session#await} runs it. */
public interface Wait {

  /** Returns the first CIB that has the state. */
  Element on(ClusterClient cluster, Observer observer) throws AdminException;

  /** Sees each CIB in which work is left, and the last one again each second. */
  @FunctionalInterface
  interface Observer {
    void see(Element cib) throws AdminException;
  }
}

package io.systole.agents;

import java.util.Optional;

/** The standards that an agent may follow, named as in the CIB's {@code class}. */
public enum ResourceClass {
  /** Open Cluster Framework agents, with a provider, named parameters and defined exit codes. */
  OCF("ocf"),

  /** A device that fences nodes, seen as a resource. */
  STONITH("stonith"),

  /** A unit of systemd. */
  SYSTEMD("systemd"),

  /** A script of System V init. */
  LSB("lsb"),

  /** An init script if the node has it, or else a unit of systemd. */
  SERVICE("service");

  private final String value;

  ResourceClass(String value) {
    this.value = value;
  }

  public static Optional<ResourceClass> of(String value) {
    for (ResourceClass known : values()) {
      if (known.value.equals(value)) {
        return Optional.of(known);
      }
    }
    return Optional.empty();
  }

  /** The name in the CIB. */
  @Override
  public String toString() {
    return value;
  }
}

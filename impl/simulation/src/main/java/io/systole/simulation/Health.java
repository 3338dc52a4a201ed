package io.systole.simulation;

import java.util.Optional;

/** The lasting fault of a node. The parts that it affects ask here, which proves its effect. */
final class Health {

  private Optional<Sickness> sickness = Optional.empty();
  private Role role = Role.EXECUTOR;
  private boolean tookEffect;

  /**
   * @param daemon the one that suffers, if the sickness is that of a daemon
   */
  void fallSick(Sickness kind, Role daemon) {
    sickness = Optional.of(kind);
    role = daemon;
  }

  void cure() {
    sickness = Optional.empty();
  }

  boolean has(Sickness kind) {
    return sickness.equals(Optional.of(kind));
  }

  /** Whether the node has this sickness. If so, the caller has to act on it. */
  boolean suffers(Sickness kind) {
    tookEffect |= has(kind);
    return has(kind);
  }

  boolean suffers(Sickness kind, Role daemon) {
    return daemon == role && suffers(kind);
  }

  boolean tookEffect() {
    return tookEffect;
  }
}

package io.systole.simulation;

import java.util.Optional;

/** How unfriendly the world is at present. One of a run; the chaos changes it. */
final class Conditions {

  private int agentFailuresPerMille;
  private int switchFailuresPerMille;
  private boolean healed;
  private boolean devicesReportOff;
  private Optional<Votequorum> votes = Optional.empty();

  /** Empty while the simulated engine decides the quorum itself. */
  Optional<Votequorum> votes() {
    return votes;
  }

  void countVotesBy(Votequorum corosync) {
    votes = Optional.of(corosync);
  }

  /** Whether each device reports its outlet as off, whatever is true. */
  boolean devicesReportOff() {
    return devicesReportOff;
  }

  void letDevicesReportOff() {
    devicesReportOff = true;
  }

  int agentFailuresPerMille() {
    return healed ? 0 : agentFailuresPerMille;
  }

  int switchFailuresPerMille() {
    return healed ? 0 : switchFailuresPerMille;
  }

  void failures(int agents, int switches) {
    agentFailuresPerMille = agents;
    switchFailuresPerMille = switches;
  }

  /** From now on everything works. */
  void heal() {
    healed = true;
  }
}

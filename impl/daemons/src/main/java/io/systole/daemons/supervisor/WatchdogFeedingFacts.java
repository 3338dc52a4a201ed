package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.SortedCollections;
import java.util.Optional;

/**
 * The facts that decide whether the node's watchdog is fed; see {@link WatchdogFeedingRules}.
 * Timestamps use a clock that keeps running while the supervisor is suspended. So after a long
 * suspension, a role's earlier answer correctly counts as old.
 *
 * @param timeout the milliseconds after which the unfed device resets the node; 0 if the node has
 *     no watchdog
 * @param quorate whether the node has quorum, according to the controller's last answer
 * @param starved why the device was not fed at the last periodic check; empty if it was fed
 * @param answers when each role last answered
 */
public record WatchdogFeedingFacts(
    long timeout,
    Device device,
    boolean quorate,
    Load load,
    Lease lease,
    Optional<UnfedWatchdogReason> starved,
    ImmutableSortedMap<String, Long> answers) {

  public enum Device {
    /** The device is disarmed. */
    STOPPED,
    /** An earlier supervisor has left the device armed. This supervisor has not opened it yet. */
    INHERITED,
    /** This supervisor has the device open. */
    ARMED
  }

  /**
   * The supervisor's knowledge of the node's resources.
   *
   * @param holding whether any resource may be active. Unmanaged resources do not count once the
   *     cluster has let the node leave
   * @param asked when the executor was asked about its resources
   * @param settled whether no resource can start any more, because the executor refuses orders or
   *     the node has left
   */
  public record Load(boolean holding, long asked, boolean settled) {}

  /**
   * The fencer's permission to feed the watchdog.
   *
   * @param until the last moment at which the lease is valid
   * @param revoked whether the node is being fenced; this is final
   */
  public record Lease(long until, boolean revoked) {}

  static WatchdogFeedingFacts closed(long timeout) {
    return new WatchdogFeedingFacts(
        timeout,
        Device.STOPPED,
        false,
        new Load(false, 0, false),
        new Lease(-1, false),
        Optional.empty(),
        ImmutableSortedMap.of());
  }

  public boolean armed() {
    return device == Device.ARMED;
  }

  public boolean holding() {
    return load.holding();
  }

  boolean isRecent(long then, long now) {
    return now - then <= timeout / 2;
  }

  boolean hears(String role, long now) {
    Long answer = answers.get(role);
    return answer != null && isRecent(answer, now);
  }

  WatchdogFeedingFacts with(Device newDevice) {
    return new WatchdogFeedingFacts(timeout, newDevice, quorate, load, lease, starved, answers);
  }

  WatchdogFeedingFacts quorate(boolean newQuorate) {
    return new WatchdogFeedingFacts(timeout, device, newQuorate, load, lease, starved, answers);
  }

  WatchdogFeedingFacts with(Load newLoad) {
    return new WatchdogFeedingFacts(timeout, device, quorate, newLoad, lease, starved, answers);
  }

  /** Assumes that resources are active on this node. Use this when their state is unknown. */
  WatchdogFeedingFacts inDoubt() {
    return with(new Load(true, load.asked(), false));
  }

  /** Records whether resources are active. Call this only once no resource can start here. */
  WatchdogFeedingFacts settled(boolean holding) {
    return with(new Load(holding, load.asked(), true));
  }

  WatchdogFeedingFacts unsettled() {
    return with(new Load(load.holding(), load.asked(), false));
  }

  WatchdogFeedingFacts with(Lease newLease) {
    return new WatchdogFeedingFacts(timeout, device, quorate, load, newLease, starved, answers);
  }

  WatchdogFeedingFacts starved(Optional<UnfedWatchdogReason> newStarved) {
    return new WatchdogFeedingFacts(timeout, device, quorate, load, lease, newStarved, answers);
  }

  WatchdogFeedingFacts answered(String role, long now) {
    return new WatchdogFeedingFacts(
        timeout, device, quorate, load, lease, starved, SortedCollections.with(answers, role, now));
  }
}

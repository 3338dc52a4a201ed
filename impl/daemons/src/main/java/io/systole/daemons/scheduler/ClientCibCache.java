package io.systole.daemons.scheduler;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.CachingPlanner;
import io.systole.scheduler.Plan;
import io.systole.xml.Element;
import java.time.Duration;

/**
 * The CIB of a client's last request, so that the next request need only contain the changes.
 * Sending and parsing a large CIB takes longer than planning with it. Only one thread may use this.
 */
final class ClientCibCache {

  private final long client;
  private final CachingPlanner planner = new CachingPlanner();
  private Cib cib;

  ClientCibCache(long client, Cib cib) {
    this.client = client;
    this.cib = cib;
  }

  Cib cib() {
    return cib;
  }

  boolean isOf(long other) {
    return client == other;
  }

  /**
   * Applies a {@code <diff>} if the result has the given digest. Returns whether it was applied.
   */
  boolean patch(Element diff, String digest) throws CibException {
    if (PatchCodec.read(diff).applyTo(cib) instanceof EditResult.Applied(Cib after, var _)
        && after.digest().toString().equals(digest)) {
      cib = after;
      return true;
    }
    return false;
  }

  void adopt(Element ages, Duration elapsed) {
    planner.adopt(ages, elapsed);
  }

  /** Makes the DC's live plan if {@code forDc}, or else the plan of {@code crm_simulate}. */
  Plan plan(long nowSeconds, Duration elapsed, boolean forDc) {
    Element effective = InMemoryCibUpgrade.of(cib.root());
    return forDc
        ? planner.planLive(effective, nowSeconds, elapsed)
        : planner.plan(effective, nowSeconds);
  }
}

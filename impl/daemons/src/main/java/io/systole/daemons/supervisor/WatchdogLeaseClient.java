package io.systole.daemons.supervisor;

import com.google.common.primitives.Longs;
import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.supervisor.WatchdogFeedingFacts.Lease;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Asks the fencer for the lease that allows feeding the watchdog. These requests do not share a
 * connection with the pings, since the fencer's answer has to wait for the engine.
 */
final class WatchdogLeaseClient implements ConnectionToRole.Listener, AutoCloseable {

  private static final String FENCER = "fencer";

  private final ConnectionToRole link;
  private final RolePoller.Told told;
  private final LongSupplier now;
  private final long timeoutMillis;

  WatchdogLeaseClient(RoleContext context, RolePoller.Told told, LongSupplier now) {
    this.told = told;
    this.now = now;
    this.timeoutMillis = context.configuration().supervision().watchdogTimeout().toMillis();
    this.link = ConnectionToRole.open(context, FENCER, this);
  }

  void ask() {
    long asked = now.getAsLong();
    link.request(
        Element.of("watchdog-lease"),
        new ConnectionToRole.ReplyHandler() {
          @Override
          public void replied(Element answer) {
            read(answer, asked).ifPresent(WatchdogLeaseClient.this::pass);
          }

          @Override
          public void failed(IpcException reason) {
            // A fencer of an older build does not know this request. Fencing in that build does not
            // depend on leases, so the supervisor grants itself one.
            if (reason.error().code().equals("unknown-request")) {
              pass(new Lease(asked + timeoutMillis / 2, false));
            }
          }
        });
  }

  /** Parses the lease. It begins when it was requested, so a late reply cannot extend it. */
  static Optional<Lease> read(Element answer, long asked) {
    return switch (answer.attribute("status", "")) {
      case "granted" ->
          answer
              .attribute("millis")
              .map(Longs::tryParse)
              .map(millis -> new Lease(asked + millis, false));
      case "revoked" -> Optional.of(new Lease(asked, true));
      default -> Optional.empty();
    };
  }

  private void pass(Lease lease) {
    told.step(new SupervisorEvent.LeaseTold(lease, now.getAsLong()), "lease");
  }

  @Override
  public void connected() {
    ask();
  }

  @Override
  public void event(Element body) {
    // This link has no subscription, so no event arrives.
  }

  @Override
  public void disconnected(IpcException reason) {
    // Nothing to do: the permission to feed the watchdog expires by itself.
  }

  @Override
  public void close() {
    link.close();
  }
}

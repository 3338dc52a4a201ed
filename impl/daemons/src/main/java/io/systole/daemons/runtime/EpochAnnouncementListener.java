package io.systole.daemons.runtime;

import io.systole.cib.CibException;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;

/**
 * A role's membership in the group {@code epoch}, in which the DC announces each new epoch. If the
 * engine is lost, the role keeps working, and joins again when the engine is back. Only the role's
 * event loop may use this.
 */
public final class EpochAnnouncementListener implements AutoCloseable {

  private static final String GROUP = EpochMessage.GROUP;
  private static final Duration RETRY = Duration.ofMillis(200);

  private final RoleContext context;
  private final Consumer<Epoch> seen;
  private Optional<Membership> membership = Optional.empty();
  private boolean told;
  private boolean informed;
  private boolean closed;

  private record Membership(ClusterEngine engine, ClusterEngine.Group group, OnLoop listener) {}

  private EpochAnnouncementListener(RoleContext context, Consumer<Epoch> seen) {
    this.context = context;
    this.seen = seen;
  }

  /**
   * Begins to join the group. No epoch is received until the engine is available.
   *
   * @param seen receives each epoch that a DC announces, on the loop
   */
  public static EpochAnnouncementListener join(RoleContext context, Consumer<Epoch> seen) {
    EpochAnnouncementListener group = new EpochAnnouncementListener(context, seen);
    group.connect();
    return group;
  }

  @Override
  public void close() {
    closed = true;
    leave();
  }

  private void connect() {
    context.platform().aside("join " + GROUP, this::connectBlocking);
  }

  private void connectBlocking() {
    ClusterEngine engine = null;
    try {
      engine = context.openEngine();
      OnLoop listener = new OnLoop();
      Membership joined = new Membership(engine, engine.join(GROUP, listener), listener);
      context.loop().post("joined " + GROUP, () -> joined(joined));
    } catch (EngineException e) {
      if (engine != null) {
        engine.close();
      }
      context.loop().post("not in " + GROUP, () -> retry(String.valueOf(e.getMessage())));
    }
  }

  private void joined(Membership joined) {
    told = false;
    informed = false;
    membership = Optional.of(joined);
    if (closed || joined.listener().lost) {
      leave();
    }
    ask();
  }

  /** Asks the DC for its epoch, again in each new view: a view change can lose messages. */
  private void ask() {
    membership
        .filter(m -> !informed && m.listener().inView)
        .ifPresent(m ->
            context
                .platform()
                .aside("ask " + GROUP, () -> m.group().multicast(EpochMessage.WANTED)));
  }

  private void retry(String reason) {
    if (closed) {
      return;
    }
    if (!told) {
      told = true;
      context.log().log(Level.INFO, "not in the group epoch, which is tried again: {0}", reason);
    }
    var _ = context.loop().after(RETRY, "join " + GROUP, this::connect);
  }

  private void leave() {
    Optional<Membership> left = membership;
    membership = Optional.empty();
    left.ifPresent(m -> context.platform().aside("leave " + GROUP, () -> end(m)));
  }

  private static void end(Membership membership) {
    membership.group().close();
    membership.engine().close();
  }

  private void heard(NodeName sender, Element message) {
    if (message.is(EpochMessage.WANTED.name())) {
      return;
    }
    try {
      seen.accept(EpochMessage.read(message));
      informed = true;
    } catch (CibException e) {
      context.log().log(
          Level.WARNING,
          "{0} sent an invalid message in the group epoch, which is ignored: {1}",
          new Object[] {sender, e.getMessage()});
    }
  }

  private final class OnLoop implements EngineListener {

    /**
     * Whether the engine has disconnected, possibly before {@code joined} was called. Only the
     * event loop uses this field and {@code inView}.
     */
    private boolean lost;

    private boolean inView;

    @Override
    public void viewChanged(View view) {
      context
          .loop()
          .post(
              "view of " + GROUP,
              () -> {
                inView = true;
                ask();
              });
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      context.loop().post("epoch", () -> heard(sender, message));
    }

    @Override
    public void disconnected(String reason) {
      context
          .loop()
          .post(
              "lost " + GROUP,
              () -> {
                lost = true;
                leave();
                retry(reason);
              });
    }
  }
}

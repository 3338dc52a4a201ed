package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcException;
import io.systole.simulation.engine.InProcessEngine;
import io.systole.xml.Element;
import java.time.Duration;

/**
 * Starts each daemon again at once, in any order and without a limit. That reaches more orders of
 * events per second than the supervisor allows.
 */
final class InstantRestarts implements NodeManager {

  private static final Duration LONGEST_START = Duration.ofMillis(300);

  private final SimNode node;

  InstantRestarts(SimNode node) {
    this.node = node;
  }

  @Override
  public void start() {
    Role.SUPERVISED.forEach(this::startLater);
  }

  @Override
  public void kill(Role role) {
    if (node.end(role)) {
      startLater(role);
    }
  }

  @Override
  public void refuse(Role role) {
    node.leave();
  }

  @Override
  public void stopInOrder() {
    node.daemon(Role.CONTROLLER)
        .ifPresent(controller -> {
          var _ =
              controller
                  .accept(process(), ClientListener.NONE)
                  .requestAsync(Element.of("leave"))
                  .thenRun(node::leave);
        });
  }

  @Override
  public void replace() {
    Role.SUPERVISED.forEach(this::kill);
  }

  @Override
  public ImmutableList<Role> processOf(Role role) {
    return ImmutableList.of(role);
  }

  private void startLater(Role role) {
    Draws draws = node.cluster().draws(RandomStream.DAEMONS);
    process().after(draws.between(Duration.ofMillis(20), LONGEST_START), () -> start(role));
  }

  private InProcessEngine process() {
    return node.cluster().network().engine(node.name(), "supervisor");
  }

  private void start(Role role) {
    if (node.hasLeft() || node.daemon(role).isPresent()) {
      return;
    }
    Daemon daemon = node.start(role, new Daemon.Identity(0, SimulatedSocket.BUILD));
    if (role == Role.CONTROLLER) {
      var _ = daemon.accept(process(), new OwnFencing()).requestAsync(Element.of("subscribe"));
    }
  }

  /** Ends all daemons and resources when the controller reports the node's fencing. */
  private final class OwnFencing implements ClientListener {

    @Override
    public void event(Element body) {
      node.halt();
    }

    @Override
    public void closed(IpcException reason) {
      // The next controller gets a connection of its own.
    }
  }
}

package io.systole.daemons.messaging;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.messaging.MessagingIpcProtocol.Stay;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The engine for a process that does not own it: a connection to the node's messaging role.
 * Listeners are called on one thread of this client. If the listeners do not keep up, the client
 * stops reading. The process is then removed from its groups, and is notified of the removal.
 */
public final class MessagingClient implements ClusterEngine {

  private static final Logger LOG = Logger.getLogger(MessagingClient.class.getName());

  /** How long to wait for the messaging role, which starts at the same time as this process. */
  private static final Duration APPEARANCE = Duration.ofSeconds(30);

  private static final Duration RETRY = Duration.ofMillis(50);

  /** How long to wait for the confirmation of a leave, which queues behind earlier messages. */
  private static final Duration LEAVE = Duration.ofSeconds(5);

  private static final int MAX_NEWS = 4096;

  /** The most unconfirmed messages to the messaging role. Further senders block. */
  private static final int MAX_SENDS = 512;

  private final NodeName self;
  private final ConcurrentSkipListMap<String, Membership> memberships =
      new ConcurrentSkipListMap<>();
  private final BlockingQueue<Runnable> news = new LinkedBlockingQueue<>(MAX_NEWS);
  private final Semaphore sends = new Semaphore(MAX_SENDS);
  private final AtomicLong stays = new AtomicLong();
  private final Thread notifier;
  private volatile Optional<IpcClient> ipc = Optional.empty();
  private volatile boolean closed;

  private MessagingClient(NodeName self, String role) {
    this.self = self;
    this.notifier =
        Thread.ofPlatform().daemon().name(role + "-engine").unstarted(this::notifyListeners);
  }

  /**
   * Connects to the messaging role, and waits for it if it has not started yet.
   *
   * @throws EngineException if the role does not start in time, or refuses this process
   */
  public static MessagingClient connect(NodeName self, ClientOptions options)
      throws EngineException {
    MessagingClient client = new MessagingClient(self, options.role());
    client.ipc = Optional.of(client.connectInTime(options));
    client.notifier.start();
    return client;
  }

  private IpcClient connectInTime(ClientOptions options) throws EngineException {
    long end = System.nanoTime() + APPEARANCE.toNanos();
    while (true) {
      try {
        return IpcClient.connect(options, new Incoming());
      } catch (IpcException e) {
        // On a busy machine the socket is there long before the engine answers.
        boolean absent =
            e.kind() == IpcException.Kind.ABSENT || e.kind() == IpcException.Kind.TIMED_OUT;
        if (!absent || System.nanoTime() - end > 0) {
          throw new EngineException(
              "the engine of node " + self + " is not there: " + e.getMessage(), e);
        }
        // Poll, because the socket's folder may not exist yet and so cannot be watched.
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
  }

  @Override
  public NodeName self() {
    return self;
  }

  @Override
  public Group join(String group, EngineListener listener) throws EngineException {
    Membership membership = new Membership(new Stay(group, stays.incrementAndGet()), listener);
    if (memberships.putIfAbsent(group, membership) != null) {
      throw new EngineException("this process is in group " + group + " already; close that first");
    }
    try {
      Element _ = ipc().request(MessagingIpcProtocol.join(membership.stay));
      return membership;
    } catch (IpcException e) {
      memberships.remove(group, membership);
      throw new EngineException("group " + group + " can't be joined: " + e.getMessage(), e);
    }
  }

  @Override
  public void expel(View view, ImmutableSortedSet<NodeName> lost) throws EngineException {
    try {
      Element _ = ipc().request(MessagingIpcProtocol.expel(view, lost));
    } catch (IpcException e) {
      throw new EngineException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void close() {
    memberships.values().forEach(Membership::mute);
    try {
      // Wait for the leave. A successor's join could overtake the end of this connection.
      for (Membership membership : memberships.values()) {
        Element _ = ipc().request(MessagingIpcProtocol.leave(membership.stay), LEAVE);
      }
    } catch (IpcException e) {
      LOG.log(Level.FINE, "no leave was confirmed, so the end of the connection causes it", e);
    }
    closed = true;
    ipc().close();
    notifier.interrupt();
    if (!Thread.currentThread().equals(notifier)) {
      Uninterruptibles.joinUninterruptibly(notifier, Duration.ofSeconds(1));
    }
  }

  private IpcClient ipc() {
    return ipc.orElseThrow();
  }

  private void notifyListeners() {
    try {
      while (!closed) {
        news.take().run();
      }
    } catch (InterruptedException e) {
      LOG.log(Level.FINE, "the connection to the engine was closed", e);
    }
  }

  private void endAll(String reason) {
    for (Membership membership : memberships.values()) {
      membership.end(reason);
    }
  }

  private final class Membership implements Group {

    private final Stay stay;
    private final String name;
    private final EngineListener listener;
    private volatile boolean open = true;

    Membership(Stay stay, EngineListener listener) {
      this.stay = stay;
      this.name = stay.group();
      this.listener = listener;
    }

    @Override
    public void multicast(Element message) {
      if (!open) {
        return;
      }
      // The thread that calls the listeners must not wait for a send permit: the reply that
      // releases a permit would be queued behind that thread's own work.
      boolean counted = !Thread.currentThread().equals(notifier);
      if (counted) {
        sends.acquireUninterruptibly();
      }
      var _ =
          ipc()
              .requestAsync(MessagingIpcProtocol.multicast(stay, message))
              .whenComplete((_, failure) -> {
                if (counted) {
                  sends.release();
                }
                notSent(failure);
              });
    }

    /** Disconnects if the messaging role dropped a message, so that peers see no gap. */
    private void notSent(@Nullable Throwable failure) {
      if (failure instanceof IpcException refused
          && refused.kind() == IpcException.Kind.BUSY
          && open) {
        LOG.log(Level.WARNING, "more is sent to group " + name + " than can be taken", failure);
        ipc().close();
        queue(() -> endAll("this process sent more than the engine can take"));
      }
    }

    @Override
    public void close() {
      mute();
      if (memberships.remove(name, this)) {
        var _ = ipc().requestAsync(MessagingIpcProtocol.leave(stay));
      }
    }

    void mute() {
      open = false;
    }

    void end(String reason) {
      memberships.remove(name, this);
      if (open) {
        open = false;
        listener.disconnected(reason);
      }
    }

    void notifyListener(Element event) throws MessagingIpcProtocol.MalformedException {
      if (!open) {
        return;
      }
      switch (event.name()) {
        case MessagingIpcProtocol.VIEW -> listener.viewChanged(MessagingIpcProtocol.view(event));
        case MessagingIpcProtocol.MESSAGE ->
            listener.delivered(
                MessagingIpcProtocol.sender(event), MessagingIpcProtocol.payload(event));
        case MessagingIpcProtocol.DISCONNECTED -> end(event.attribute("reason", "no reason given"));
        default ->
            throw new MessagingIpcProtocol.MalformedException(
                "no event of the engine is called <" + event.name() + ">");
      }
    }
  }

  private void queue(Runnable something) {
    if (Thread.currentThread().equals(notifier)) {
      // This thread drains the queue, so waiting for room would deadlock. Dropping the queued
      // events is safe, because this thread gets here only when it is about to end all group
      // memberships.
      news.clear();
    }
    try {
      news.put(something);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Incoming implements ClientListener {

    @Override
    public void event(Element body) {
      if (body.is(MessagingIpcProtocol.PROBE)) {
        ipc.ifPresent(client -> {
          var _ = client.requestAsync(Element.of(MessagingIpcProtocol.ALIVE));
        });
      } else {
        queue(() -> dispatch(body));
      }
    }

    private void dispatch(Element body) {
      try {
        Stay stay = MessagingIpcProtocol.stay(body);
        Membership membership = memberships.get(stay.group());
        if (membership != null && membership.stay.equals(stay)) {
          membership.notifyListener(body);
        }
      } catch (MessagingIpcProtocol.MalformedException e) {
        LOG.log(Level.SEVERE, "the messaging role sent a message that this build does not know", e);
        ipc().close();
        endAll("the messaging role is of another version: " + e.getMessage());
      }
    }

    @Override
    public void closed(IpcException reason) {
      queue(() -> endAll("the connection to the engine has ended: " + reason.getMessage()));
    }
  }
}

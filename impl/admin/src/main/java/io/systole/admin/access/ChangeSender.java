package io.systole.admin.access;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.agents.PausableTimeoutClock;
import io.systole.cib.Author;
import io.systole.cib.edit.CibEditCodec;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Sends one CIB change, and retries while the cluster cannot accept changes.
 *
 * <p>The nodes may first have to agree on one CIB, or to fence a lost node. An administrator's
 * command waits until that fencing ends. If a resource agent has called the command, the wait can
 * last until the agent's operation ends. The operation's timeout is paused meanwhile. See
 * docs/adr/0040.
 */
final class ChangeSender implements AutoCloseable {

  static final String AWAITS_FENCING = "awaits-fencing";

  private static final String NOT_SYNCHRONISED = "not-synchronised";
  private static final String UNKNOWN_OUTCOME = "unknown-outcome";
  private static final int MAX_TRIES = 5;

  /** How long to wait for a lost node's fencing before checking whether the fencing still runs. */
  private static final Duration FENCING = Duration.ofSeconds(45);

  /** How much longer a change waits after each check on the fencing that delays it. */
  private static final Duration FURTHER = Duration.ofSeconds(5);

  private final ClusterClient client;
  private final ClusterClient aside;
  private final Settings settings;
  private final Semaphore news = new Semaphore(0);
  private final AtomicReference<Element> round = new AtomicReference<>(Element.of("round"));

  /** The operation of the agent that makes the change, such as "monitor of db". */
  private final Optional<String> operation;

  private volatile boolean operationEnded;
  private boolean subscribed;
  private boolean held;
  private long deadline = System.nanoTime() + ClusterClient.AGREEMENT.toNanos();

  /** The ids of the fencings that still delay the change. Empty until the first check. */
  private Optional<Set<String>> fencings = Optional.empty();

  /**
   * The caller's settings for a change that has to wait for a fencing.
   *
   * @param timeout a fixed limit for the wait; if empty, the wait goes on while the fencing runs
   * @param resource the resource whose agent has called the command; empty if there is none
   * @param notices receives a line that explains why the change waits
   */
  record Settings(
      Optional<Duration> timeout,
      String resource,
      Optional<Author> author,
      Consumer<String> notices) {}

  ChangeSender(ClusterClient client, Settings settings) {
    this.client = client;
    this.aside = client.another();
    this.settings = settings;
    this.operation = settings.resource().isEmpty() ? Optional.empty() : pauseTimeout();
  }

  /**
   * Sends a change. If a new view leaves its outcome unknown, asks the CIB manager whether the
   * change was made, and sends it again only if it was not.
   */
  Element sendOnce(Element change) throws AdminException, IpcException {
    for (int tries = 1; ; tries++) {
      try {
        return send(change, ImmutableSet.of(NOT_SYNCHRONISED));
      } catch (IpcException e) {
        if (!ClusterClient.code(e).equals(UNKNOWN_OUTCOME) || tries == MAX_TRIES) {
          throw e;
        }
        Element outcome = outcome(e);
        if (outcome.is("changed")) {
          return outcome;
        }
      }
    }
  }

  Element sendAtLeastOnce(Element change) throws AdminException, IpcException {
    return send(change, ImmutableSet.of(NOT_SYNCHRONISED, UNKNOWN_OUTCOME));
  }

  /** Asks whether the last change was made. Older Systole releases cannot answer this. */
  private Element outcome(IpcException doubt) throws AdminException, IpcException {
    try {
      return send(Element.of("change-outcome"), ImmutableSet.of(NOT_SYNCHRONISED));
    } catch (IpcException e) {
      doubt.addSuppressed(e);
      throw doubt;
    }
  }

  /** Sends a request. Retries after an error whose code is listed in {@code passing}. */
  private Element send(Element request, ImmutableSet<String> passing)
      throws AdminException, IpcException {
    Element plain = request.without(CibEditCodec.AUTHOR);
    Element authored =
        settings
            .author()
            .filter(_ -> request.is(CibEditCodec.CHANGE) && !request.has(CibEditCodec.AUTHOR))
            .map(author -> request.with(CibEditCodec.AUTHOR, author.text()))
            .orElse(request);
    Element named = operation.map(name -> authored.with("operation", name)).orElse(authored);
    while (true) {
      try {
        return client.client("cib").request(named);
      } catch (IpcException e) {
        String code = ClusterClient.code(e);
        if (code.equals("bad-request") && !named.equals(plain)) {
          // A remote node's host may run an older version of Systole. That version refuses the XML
          // attributes "author" and "operation", so retry without them.
          named = named.has(CibEditCodec.AUTHOR) ? named.without(CibEditCodec.AUTHOR) : plain;
          continue;
        }
        if (code.equals(AWAITS_FENCING)) {
          hold(e.error().reason());
        } else if (!passing.contains(code)) {
          throw e;
        }
        if (!awaitRound()) {
          throw e;
        }
      }
    }
  }

  @Override
  public void close() {
    aside.close();
  }

  private Optional<String> pauseTimeout() {
    try {
      Element paused =
          aside.pauseTimeout(
              settings.resource(),
              () -> {
                operationEnded = true;
                news.release();
              });
      return Optional.of(paused.attribute("operation", "") + " of " + settings.resource());
    } catch (IpcException e) {
      // The executor runs no operation for this caller, so there is no timeout to pause. For
      // example, somebody runs the agent by hand.
      return Optional.empty();
    }
  }

  private void hold(String reason) {
    if (held) {
      return;
    }
    held = true;
    Duration limit =
        settings.timeout().orElse(operation.isPresent() ? PausableTimeoutClock.LONGEST : FENCING);
    deadline = System.nanoTime() + limit.toNanos();
    settings.notices().accept("Waiting up to " + limit.toSeconds() + " s: " + reason + ".");
  }

  /** Waits until the nodes agree on a CIB again. Returns whether to send the request again. */
  private boolean awaitRound() throws AdminException {
    if (!subscribed) {
      // The first event reports the current state, so an agreement reached by now is not missed.
      subscribed = true;
      aside.subscribe(
          "cib", Element.of("subscribe", "patches", "true"), this::received, news::release);
    }
    try {
      do {
        long left = deadline - System.nanoTime();
        if (left > 0 && news.tryAcquire(left, TimeUnit.NANOSECONDS)) {
          return !operationEnded;
        }
      } while (extend());
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void received(Element event) {
    if (event.is("cib-state") && event.attribute("synchronised", "").equals("true")) {
      Element ended =
          Element.builder("round")
              .attribute("epoch", event.attribute("seen"))
              .attribute("replicas", event.attribute("replicas", ""))
              .build();
      if (!round.getAndSet(ended).equals(ended)) {
        news.release();
      }
    }
  }

  /**
   * Extends the wait for a fencing, and returns whether it did. After the fencing, the wait is
   * extended once more, because the nodes need time to accept changes again.
   */
  private boolean extend() {
    if (!held || settings.timeout().isPresent() || fencings.filter(Set::isEmpty).isPresent()) {
      return false;
    }
    Set<String> pending = pendingFencings();
    if (fencings.isEmpty()) {
      if (pending.isEmpty()) {
        return false;
      }
      settings.notices().accept("The fencing still runs. Waiting for its end.");
    }
    fencings = Optional.of(Sets.intersection(fencings.orElse(pending), pending).immutableCopy());
    deadline = System.nanoTime() + FURTHER.toNanos();
    return true;
  }

  private Set<String> pendingFencings() {
    try {
      return aside.fenceHistory().children("fenced").stream()
          .filter(fencing -> fencing.attribute("status", "").equals("pending"))
          .map(Element::id)
          .collect(toImmutableSet());
    } catch (AdminException e) {
      settings.notices().accept("The fencer can't be asked: " + e.getMessage());
      return Set.of();
    }
  }
}

package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Epoch;
import io.systole.kernel.Step;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The CIB manager's clients that await an answer or subscribe to changes. Only its loop may use
 * this.
 */
final class CibClients {

  /** The key under which a CIB is queued for a client. A newer CIB replaces a queued one. */
  private static final String CIB = "cib";

  /** A subscriber to CIB changes. With {@code patches}, it gets patchsets, not the whole CIB. */
  private record Subscriber(ConnectedClient peer, CibUser user, boolean patches) {}

  private static final String STATE = "state";

  private final Map<Long, Subscriber> subscribers = new LinkedHashMap<>();

  /** Unanswered changes, by proposal number. At most {@link CibState#MAX_PROPOSALS}. */
  private final TreeMap<Long, IpcRequest> changes = new TreeMap<>();

  private final TreeMap<Epoch, IpcRequest> rounds = new TreeMap<>();
  private long lastNumber;
  private long lastKey;

  void subscribe(IpcRequest request, CibUser user, CibState state) {
    request.reply(CibMessages.seen(user, state.copy().cib()).root());
    request.peer().latest(STATE, CibMessages.state(user, state));
    boolean patches = request.body().attribute("patches", "false").equals("true");
    subscribers.put(request.peer().number(), new Subscriber(request.peer(), user, patches));
  }

  void closed(ConnectedClient peer) {
    subscribers.remove(peer.number());
  }

  long awaitChange(IpcRequest request) {
    changes.put(++lastNumber, request);
    return lastNumber;
  }

  long unawaitedChange() {
    return ++lastNumber;
  }

  /** Forgets a proposal number, because the change will be proposed under a new number. */
  void forgetChange(long number) {
    changes.remove(number);
  }

  void awaitRound(Epoch epoch, IpcRequest request) {
    rounds.put(epoch, request);
  }

  void changeDone(long number, Element answer) {
    Optional.ofNullable(changes.remove(number)).ifPresent(request -> request.reply(answer));
  }

  void changeFailed(long number, IpcError error) {
    changeFailed(number, _ -> error);
  }

  void changeFailed(long number, Function<IpcRequest, IpcError> error) {
    Optional.ofNullable(changes.remove(number))
        .ifPresent(request -> request.fail(error.apply(request)));
  }

  void roundDone(Epoch epoch, Element answer) {
    Optional.ofNullable(rounds.remove(epoch)).ifPresent(request -> request.reply(answer));
  }

  void roundFailed(Epoch epoch, IpcError error) {
    Optional.ofNullable(rounds.remove(epoch)).ifPresent(request -> request.fail(error));
  }

  /**
   * Sends the new CIB to subscribers. A newer CIB replaces an older one in a subscriber's queue, so
   * a slow subscriber blocks nobody. But a client must see its own change before the reply to that
   * change. So a CIB with the client's own change is never replaced. The queue holds at most one
   * such CIB for each pending request.
   */
  void publish(CibState before, Step<CibState, CibEffect> step) {
    CibState after = step.state();
    Set<Long> answered = answered(step);
    boolean changed = !after.copy().cib().equals(before.copy().cib());
    boolean stateChanged = changed || !CibMessages.state(after).equals(CibMessages.state(before));
    if (!stateChanged && answered.isEmpty()) {
      return;
    }
    Notices notices = new Notices(before, after);
    for (Subscriber subscriber : subscribers.values()) {
      if (answered.contains(subscriber.peer().number())) {
        notices.notifySubscriber(subscriber, CIB + " " + ++lastKey);
      } else if (changed) {
        notices.notifySubscriber(subscriber, CIB);
      }
      if (stateChanged) {
        subscriber.peer().latest(STATE, notices.state(subscriber.user()));
      }
    }
  }

  /** Sends an event to all subscribers. A slow reader gets only the last event of each name. */
  void notifySubscribers(Element event) {
    subscribers.values().forEach(subscriber -> subscriber.peer().latest(event.name(), event));
  }

  /**
   * Sends an event to the controller. The event can hold a whole CIB, so a controller that an
   * access list restricts is skipped.
   */
  void notifyController(Element event, Cib cib) {
    for (Subscriber subscriber : subscribers.values()) {
      if (subscriber.peer().role().equals("controller")
          && Acl.of(cib, subscriber.user()).isEmpty()) {
        subscriber.peer().latest(event.name(), event);
      }
    }
  }

  private static final class Notices {

    private final CibState before;
    private final CibState after;
    private final Map<CibUser, Element> wholes = new LinkedHashMap<>();
    private final Map<CibUser, Element> patches = new LinkedHashMap<>();
    private final Map<CibUser, Element> states = new LinkedHashMap<>();

    Notices(CibState before, CibState after) {
      this.before = before;
      this.after = after;
    }

    void notifySubscriber(Subscriber subscriber, String key) {
      if (subscriber.patches()) {
        subscriber
            .peer()
            .change(key, CIB, patch(subscriber.user()), () -> whole(subscriber.user()));
      } else {
        subscriber.peer().latest(key, whole(subscriber.user()));
      }
    }

    Element state(CibUser user) {
      return states.computeIfAbsent(user, u -> CibMessages.state(u, after));
    }

    private Element whole(CibUser user) {
      return wholes.computeIfAbsent(user, u -> CibMessages.cibChanged(u, after));
    }

    private Element patch(CibUser user) {
      return patches.computeIfAbsent(user, u -> CibMessages.cibPatched(u, before, after));
    }
  }

  private Set<Long> answered(Step<CibState, CibEffect> step) {
    Set<Long> peers = new TreeSet<>();
    for (CibEffect effect : step.effects()) {
      Optional<IpcRequest> request =
          switch (effect) {
            case CibEffect.TellChanged changed ->
                Optional.ofNullable(changes.get(changed.request()));
            case CibEffect.TellSynchronised done -> Optional.ofNullable(rounds.get(done.epoch()));
            case CibEffect.Multicast _,
                CibEffect.Store _,
                CibEffect.SetAside _,
                CibEffect.RetryStoring _,
                CibEffect.TellRefused _,
                CibEffect.TellUnknown _,
                CibEffect.TellNotSynchronised _,
                CibEffect.TellRoundRefused _,
                CibEffect.ReportDivergence _ ->
                Optional.empty();
          };
      request.ifPresent(r -> peers.add(r.peer().number()));
    }
    return peers;
  }
}

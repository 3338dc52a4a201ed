package io.systole.daemons.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import io.systole.cib.NodeState;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.node.validation.AgentValidationCall;
import io.systole.protocol.executor.ExecutorJournalCodec;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.Outcome;
import io.systole.protocol.executor.RecordedResult;
import io.systole.protocol.executor.RemoteExecutorCopy;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * On the host of a remote node: passes requests to the remote executor, and passes answers and
 * results back. The host keeps a copy of the remote executor's journal, so that a request for the
 * history never waits for the network. Only the event loop may use this.
 */
final class RemoteRelay implements NodeExecutor {

  /** How often the host checks that a remote node with operations still answers. */
  private static final Duration POKE_INTERVAL = Duration.ofSeconds(30);

  private static final IpcError NO_JOURNAL =
      new IpcError("no-journal", "the order can't be recorded", "make room in the run folder");

  private final NodeName node;
  private final ExecutorJournalFile store;
  private final RemoteConnection connection;
  private final LongSupplier dates;
  private final Listener listener;
  private final OperationResultLogger results;
  private final RemoteSecretSender secrets;
  private final EventLoop.Timer pokes;

  /** The unanswered requests, by id. None is sent before the remote node accepts the session. */
  private final Map<Long, Passed> unanswered = new TreeMap<>();

  /** Maps transition keys to results of orders cancelled while the host was disconnected. */
  private final Map<String, RecordedResult> cancelled = new HashMap<>();

  private final Map<String, String> watched = new TreeMap<>();
  private ImmutableSortedSet<String> wanted = ImmutableSortedSet.of();
  private Epoch epoch;
  private ExecutorState reported;

  /**
   * The state that the host's journal stores. It is the remote node's reported state, with each
   * unanswered order assumed to have begun.
   */
  private ExecutorState presumed;

  private long requests;
  private boolean joined;
  private boolean forgotten;

  private record Passed(
      ExecutorRequest request,
      Optional<Epoch> epoch,
      Optional<OperationOrder> order,
      long atMillis) {

    long timeoutMillis() {
      return order.map(OperationOrder::timeoutMillis).orElse(OperationOrder.DEFAULT_TIMEOUT_MILLIS);
    }

    Optional<AgentValidationCall> validation() {
      return Optional.of(request.body())
          .filter(body -> body.is(AgentValidationCall.TAG))
          .map(AgentValidationCall::read);
    }

    /**
     * Returns the order if it can change a resource, unlike a monitor, cancel or delete. The host
     * journals only such orders in advance, because there may be thousands of monitors.
     */
    Optional<OperationOrder> change() {
      return order.filter(one -> !one.operation().name().matches("monitor|cancel|(lrm_)?delete"));
    }
  }

  record Parts(
      NodeName node, ExecutorJournalFile store, RemoteConnection connection, LongSupplier dates) {}

  RemoteRelay(RoleContext context, Parts parts, ExecutorState copy, Listener listener) {
    this.node = parts.node();
    this.store = parts.store();
    this.connection = parts.connection();
    this.dates = parts.dates();
    this.listener = listener;
    this.epoch = copy.epoch();
    this.reported = copy;
    this.presumed = copy;
    this.results = new OperationResultLogger(context, node);
    this.secrets = new RemoteSecretSender(context, connection::send);
    this.pokes = context.loop().every(POKE_INTERVAL, "poke", this::poke);
  }

  @Override
  public void requested(ExecutorRequest request) {
    Passed passed;
    try {
      Element body = request.body();
      passed =
          new Passed(
              request,
              body.has("epoch") ? Optional.of(ExecutorMessages.epoch(body)) : Optional.empty(),
              body.is("execute") ? Optional.of(ExecutorMessages.order(body)) : Optional.empty(),
              dates.getAsLong());
    } catch (XmlException e) {
      request.fail().accept(IpcError.badRequest(String.valueOf(e.getMessage())));
      return;
    }
    if (isStale(passed)) {
      refuseStale(passed);
      return;
    }
    long id = ++requests;
    unanswered.put(id, passed);
    passed.change().ifPresent(order -> remember(List.of(), Set.of(order.resource())));
    if (!store.isComplete() && passed.order().filter(OperationOrder::activates).isPresent()) {
      withdraw(id).request().fail().accept(NO_JOURNAL);
    } else if (joined) {
      send(id, passed);
    }
  }

  @Override
  public void epochSeen(Epoch seen) {
    if (seen.compareTo(epoch) <= 0) {
      return;
    }
    epoch = seen;
    if (joined) {
      connection.send(RelayMessages.under(epoch, RelayMessages.EPOCH));
      return;
    }
    for (long id : List.copyOf(unanswered.keySet())) {
      if (isStale(Objects.requireNonNull(unanswered.get(id)))) {
        refuseStale(withdraw(id));
      }
    }
  }

  @Override
  public void watchesWanted(ImmutableSortedSet<String> primitives) {
    wanted = primitives;
    if (joined) {
      List<Element> all = Lists.transform(wanted.asList(), id -> Element.of("primitive", "id", id));
      connection.send(Element.of(RelayMessages.SET_WATCHES).withChildren(all));
    }
  }

  @Override
  public Stream<Element> watches(ImmutableSortedSet<String> primitives) {
    return ExecutorMessages.watches(node, watched, primitives);
  }

  @Override
  public ExecutorState state() {
    return presumed;
  }

  @Override
  public void close() {
    pokes.cancel();
    secrets.close();
  }

  /** Whether the remote node has lost its journal, the record of which resources may run there. */
  boolean hasForgotten() {
    return forgotten;
  }

  boolean hasJoined() {
    return joined;
  }

  /** The pending requests, which the caller must answer after closing the relay. */
  List<ExecutorRequest> unanswered() {
    return unanswered.values().stream().map(Passed::request).toList();
  }

  void received(Element news) throws XmlException {
    for (Element one : news.children()) {
      String resource = one.attribute("rsc", "");
      switch (one.name()) {
        case RelayMessages.JOINED -> {
          forgotten = one.has(NodeState.FORGOTTEN);
          joined(recalled(reported.onlyClaims(_ -> false), one));
        }
        case RelayMessages.JOURNAL -> {
          reported = recalled(reported, one);
          remember(one.children(), Set.of());
        }
        case RelayMessages.REPLY -> {
          long id = RelayMessages.number(one, "id");
          if (unanswered.containsKey(id)) {
            RelayMessages.answer(withdraw(id).request(), one);
          }
        }
        case RelayMessages.EXECUTED -> report(ExecutorMessages.on(node, one));
        case RelayMessages.HICCUP -> {
          results.hiccup(one);
          listener.publish(ExecutorMessages.on(node, one));
        }
        case RelayMessages.WATCH ->
            watched.put(resource, RemoteResourceWatcher.plain(one.attribute("subject", "")));
        case RelayMessages.UNWATCH -> watched.remove(resource);
        default -> throw RelayMessages.wrong(one, "is not known");
      }
    }
    listener.callEnded();
  }

  private void joined(ExecutorState state) {
    ImmutableList<RecordedResult> missed = RemoteExecutorCopy.missed(reported, state);
    reported = state;
    presumed = presumed();
    store.replace(presumed, /* isCopy= */ true);
    for (RecordedResult entry : missed) {
      if (entry.outcome().opStatus() == Outcome.CANCELLED) {
        cancelled.put(entry.order().key().toString(), entry);
      }
      report(ExecutorMessages.executed(entry, Optional.empty(), node));
    }
    joined = true;
    connection.send(RelayMessages.under(epoch, RelayMessages.EPOCH));
    watchesWanted(wanted);
    RemoteExecutorCopy.orders(state).forEach(secrets::sendFor);
    new TreeMap<>(unanswered).forEach(this::send);
  }

  /** Sends a request. A repeat of a cancelled order gets the stored result and is not sent. */
  private void send(long id, Passed passed) {
    Optional<RecordedResult> end =
        passed.order().map(order -> cancelled.get(order.key().toString()));
    if (end.isPresent()) {
      withdraw(id).request().reply().accept(Element.of("accepted"));
      report(ExecutorMessages.executed(end.get(), Optional.empty(), node));
    } else {
      passed.order().ifPresent(secrets::sendFor);
      passed.validation().ifPresent(call -> secrets.sendFor(call.resource(), call.parameters()));
      connection.send(RelayMessages.request(id, passed.request().body()));
    }
  }

  private Passed withdraw(long id) {
    Passed passed = Objects.requireNonNull(unanswered.remove(id));
    passed.change().ifPresent(order -> remember(List.of(), Set.of(order.resource())));
    return passed;
  }

  private boolean isStale(Passed passed) {
    return passed.epoch().filter(its -> its.compareTo(epoch) < 0).isPresent();
  }

  private void refuseStale(Passed passed) {
    ExecutorRequest request = passed.request();
    request.fail().accept(ExecutorMessages.staleEpoch(request.body(), epoch));
  }

  /**
   * Appends the remote node's entries to the host's journal. Orders without an answer are recorded
   * as begun, since the remote node may already be running them.
   *
   * @param touched the resources for which an order was just added or removed
   */
  private void remember(List<Element> entries, Set<String> touched) {
    Set<String> differing = new TreeSet<>(touched);
    unanswered
        .values()
        .forEach(one -> one.change().ifPresent(order -> differing.add(order.resource())));
    presumed = presumed();
    ImmutableList.Builder<Element> news = ImmutableList.<Element>builder().addAll(entries);
    if (!differing.isEmpty()) {
      news.addAll(ExecutorJournalCodec.part(presumed, differing));
    }
    store.remember(news.build(), presumed);
  }

  private ExecutorState presumed() {
    ExecutorState state = reported;
    for (Passed passed : unanswered.values()) {
      if (passed.change().isPresent()) {
        state = RemoteExecutorCopy.presuming(state, passed.change().get(), passed.atMillis());
      }
    }
    return state;
  }

  private static ExecutorState recalled(ExecutorState from, Element entries) throws XmlException {
    ExecutorState state = from;
    try {
      for (Element entry : entries.children()) {
        state = ExecutorJournalCodec.recall(state, entry);
      }
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw RelayMessages.wrong(entries, "has a wrong value: " + e.getMessage());
    }
    return state;
  }

  private void report(Element executed) {
    results.writeWithErrors(executed);
    listener.publish(executed);
  }

  /** Checks that the remote node responds within its shortest operation timeout plus a margin. */
  private void poke() {
    Stream.concat(
            RemoteExecutorCopy.orders(presumed).map(OperationOrder::timeoutMillis),
            unanswered.values().stream()
                .filter(one -> one.validation().isEmpty())
                .map(Passed::timeoutMillis))
        .min(Long::compare)
        .filter(_ -> joined)
        .map(timeout -> Duration.ofMillis(timeout).plus(RemoteExecutorConnection.PATIENCE))
        .ifPresent(patience -> {
          var _ = connection.poke(patience);
        });
  }
}

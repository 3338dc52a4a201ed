package io.systole.protocol.executor;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Task;
import io.systole.protocol.executor.ExecutorEffect.RememberEpoch;
import io.systole.protocol.executor.ExecutorEffect.RememberOrder;
import io.systole.protocol.executor.ExecutorEffect.RememberReceived;
import io.systole.protocol.executor.ExecutorEffect.RememberResource;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.Arrays;
import java.util.Optional;
import org.pcollections.TreePSet;

/** Converts the entries of the executor's journal, its state on disk, to and from XML. */
public final class ExecutorJournalCodec {

  /**
   * The version of the format of resource entries; 1 if an entry has none. Version 2 added {@code
   * <started>}. Version 3 added the resource's claim and the count of tolerated failures.
   */
  private static final int FORMAT = 3;

  private static final String NOTIFIED = "notified";
  private static final String FAILURES = "failures";

  private ExecutorJournalCodec() {}

  public static Element of(RememberResource effect) {
    return effect
        .resource()
        .map(ExecutorJournalCodec::resource)
        .orElseGet(() -> Element.of("resource", "id", effect.id()));
  }

  public static Element of(RememberEpoch effect) {
    return epoch(effect.epoch());
  }

  public static Element of(RememberOrder effect) {
    return Element.of(
        "order", "key", effect.key().toString(), "id", Long.toString(effect.callId()));
  }

  /**
   * Applies a journal entry to the state.
   *
   * @throws XmlException if the entry is not one that {@code of} writes
   */
  public static ExecutorState recall(ExecutorState state, Element remembered) throws XmlException {
    return switch (remembered.name()) {
      case "epoch" -> state.with(epoch(remembered));
      case "order" -> state.took(key(remembered, "key")).withLastCall(number(remembered, "id"));
      case "received" -> received(state, remembered);
      case "resource" ->
          remembered.children().isEmpty()
              ? state.without(remembered.id())
              : state.with(resource(remembered));
      default -> throw wrong(remembered, "is not known");
    };
  }

  /** Encodes the whole state as entries for {@link #recall}. */
  public static ImmutableList<Element> all(ExecutorState state) {
    ImmutableList.Builder<Element> all = ImmutableList.builder();
    all.add(epoch(state.epoch()));
    all.add(of(new RememberReceived(state.received(), state.lastCallId())));
    for (ManagedResource resource : state.resources().values()) {
      all.add(resource(resource.lasting()));
    }
    return all.build();
  }

  /** Encodes the accepted orders, the last call id, and the resources {@code ids}. */
  public static ImmutableList<Element> part(ExecutorState state, Iterable<String> ids) {
    ImmutableList.Builder<Element> part = ImmutableList.builder();
    part.add(of(new RememberReceived(state.received(), state.lastCallId())));
    for (String id : ids) {
      part.add(of(new RememberResource(id, Optional.ofNullable(state.resources().get(id)))));
    }
    return part.build();
  }

  /** Adds the resource's last notification to an entry that a remote node sends to its host. */
  public static Element forHost(Element entry, ExecutorState state) {
    return Optional.ofNullable(entry.is("resource") ? state.resources().get(entry.id()) : null)
        .flatMap(resource -> resource.history().notified())
        .map(key -> entry.with(NOTIFIED, key.toString()))
        .orElse(entry);
  }

  private static Element epoch(Epoch epoch) {
    return Element.of(
        "epoch",
        "epoch",
        Long.toString(epoch.number()),
        "coordinator",
        epoch.coordinator().value());
  }

  public static Element of(RememberReceived effect) {
    ReceivedOrders received = effect.received();
    return Element.builder("received")
        .attribute("uuid", received.uuid())
        .attribute("transition", received.transition())
        .attribute("last-call", effect.lastCallId())
        .attribute("actions", Joiner.on(' ').join(received.actions()))
        .build();
  }

  private static ExecutorState received(ExecutorState state, Element element) throws XmlException {
    ImmutableSortedSet.Builder<Integer> actions = ImmutableSortedSet.naturalOrder();
    for (String action :
        Splitter.on(' ').omitEmptyStrings().split(element.attribute("actions", ""))) {
      Integer id = Ints.tryParse(action);
      if (id == null) {
        throw wrong(element, "has the action '" + action + "', which is no number");
      }
      actions.add(id);
    }
    return state
        .with(
            new ReceivedOrders(
                element.attribute("uuid", ""),
                number(element, "transition"),
                TreePSet.fromSortedSet(actions.build())))
        .withLastCall(number(element, "last-call"));
  }

  private static Element resource(ManagedResource resource) {
    AgentName agent = resource.agent();
    Element.Builder element =
        Element.builder("resource")
            .attribute("id", resource.id())
            .attribute("class", agent.standard())
            .attribute("provider", agent.provider())
            .attribute("type", agent.type())
            .attribute("unwanted", Boolean.toString(resource.unwanted()))
            .attribute(LocalClaim.ATTRIBUTE, resource.claim().word())
            .attribute(NOTIFIED, resource.history().notified().map(TransitionKey::toString))
            .attribute("format", FORMAT);
    resource.running().ifPresent(call -> element.child(call("running", call)));
    resource.waiting().forEach(call -> element.child(call("waiting", call)));
    resource
        .recurring()
        .values()
        .forEach(recurrence -> {
          Element call = call("recurring", recurrence.call());
          element.child(recurrence.told().map(told -> call.plus(outcome(told))).orElse(call));
        });
    resource.history().last().ifPresent(e -> element.child(entry("last", e)));
    resource.history().recurring().values().forEach(e -> element.child(entry("result", e)));
    resource.history().failure().ifPresent(e -> element.child(entry("failure", e)));
    resource.started().ifPresent(order -> element.child(started(order)));
    // Always add this child, since an element without children means a deletion.
    return element.child(Element.of("end")).build();
  }

  private static ManagedResource resource(Element element) throws XmlException {
    ManagedResource resource =
        ManagedResource.unknown(
            element.id(),
            new AgentName(
                element.attribute("class", ""),
                element.attribute("provider", ""),
                element.attribute("type", "")));
    ImmutableList.Builder<Call> waiting = ImmutableList.builder();
    for (Element child : element.children()) {
      switch (child.name()) {
        case "running" -> resource = resource.queue(call(child, resource)).run();
        case "waiting" -> waiting.add(call(child, resource));
        case "recurring" -> resource = resource.recur(recurrence(child, resource));
        case "last", "result", "failure" ->
            resource = resource.with(history(resource.history(), child, resource));
        case "started" ->
            resource = resource.withStarted(Optional.of(call(child, resource).order()));
        case "end" -> {
          // Skip <end>. It only keeps the entry from being empty, which would mean "deleted".
        }
        default -> throw wrong(child, "is not known");
      }
    }
    if (element.attribute("format", "").isEmpty()) {
      resource = withStartFromHistory(resource);
    } else if (element.child("started").isEmpty()) {
      resource = resource.withStarted(Optional.empty());
    }
    if (element.has(NOTIFIED)) {
      resource = resource.with(resource.history().withNotification(key(element, NOTIFIED)));
    }
    resource =
        resource
            .withWaiting(waiting.build())
            .with(element.has(LocalClaim.ATTRIBUTE) ? claim(element) : claimFromHistory(resource));
    return element.attribute("unwanted", "").equals("true") ? resource.disown() : resource;
  }

  private static LocalClaim claim(Element element) throws XmlException {
    String word = element.attribute(LocalClaim.ATTRIBUTE, "");
    return Arrays.stream(LocalClaim.values())
        .filter(claim -> claim.word().equals(word))
        .findFirst()
        .orElseThrow(() -> wrong(element, "has the claim '" + word + "'"));
  }

  /**
   * Derives the claim for journal formats 1 and 2, which do not store it. A failed demotion gives
   * the claim {@code PROMOTED}, because the resource might still have that role.
   */
  private static LocalClaim claimFromHistory(ManagedResource resource) {
    boolean internal = resource.agent().isFenceDevice() || resource.agent().isConnection();
    if (internal || (!resource.isHeld() && resource.started().isEmpty())) {
      return LocalClaim.NONE;
    }
    LocalClaim claim = LocalClaim.STARTED;
    if (resource.history().last().isPresent()) {
      RecordedResult last = resource.history().last().get();
      boolean demotion = last.order().operation().task() == Task.DEMOTE;
      claim = (demotion ? LocalClaim.PROMOTED : claim).during(last.order()).after(last);
    }
    return resource.running().map(Call::order).map(claim::during).orElse(claim);
  }

  /** Fills in {@code started} from the last operation, because journal format 1 lacks it. */
  private static ManagedResource withStartFromHistory(ManagedResource resource) {
    Optional<OperationOrder> last = resource.history().last().map(RecordedResult::order);
    boolean runs =
        last.map(OperationOrder::operation)
            .filter(operation -> !operation.isStop() && !operation.isProbe())
            .isPresent();
    return resource.started().isEmpty() && runs ? resource.withStarted(last) : resource;
  }

  private static Element started(OperationOrder order) {
    return call("started", new Call(0, order, new Epoch(0, NOBODY), 0, false));
  }

  private static RecurringCall recurrence(Element element, ManagedResource of) throws XmlException {
    Optional<Element> told = element.child("outcome");
    return new RecurringCall(
        call(element, of), told.isEmpty() ? Optional.empty() : Optional.of(outcome(told.get())));
  }

  private static History history(History history, Element element, ManagedResource of)
      throws XmlException {
    Call call = call(element, of);
    Element outcome = element.child("outcome").orElseThrow(() -> wrong(element, "has no outcome"));
    RecordedResult entry =
        new RecordedResult(
            call.id(),
            call.order(),
            outcome(outcome),
            new RecordedResult.Times(
                number(element, "changed"), number(element, "queued"), number(element, "took")));
    return switch (element.name()) {
      case "last" -> new History(Optional.of(entry), history.recurring(), history.failure());
      case "failure" -> new History(history.last(), history.recurring(), Optional.of(entry));
      default ->
          new History(
              history.last(),
              SortedCollections.with(history.recurring(), call.operation(), entry),
              history.failure());
    };
  }

  private static Element entry(String name, RecordedResult entry) {
    Call call =
        new Call(
            entry.callId(),
            entry.order(),
            new Epoch(0, NOBODY),
            entry.times().changedMillis(),
            false);
    return call(name, call).toBuilder()
        .attribute("changed", entry.times().changedMillis())
        .attribute("queued", entry.times().queuedMillis())
        .attribute("took", entry.times().tookMillis())
        .child(outcome(entry.outcome()))
        .build();
  }

  /** A dummy DC name, for stored entries whose epoch is never used. */
  private static final NodeName NOBODY = new NodeName("-");

  private static Element outcome(Outcome outcome) {
    return Element.builder("outcome")
        .attribute("rc", outcome.rcCode())
        .attribute("status", outcome.opStatus())
        .attribute("reason", outcome.exitReason())
        .attribute("restart", outcome.restartParameters().map(names -> String.join(" ", names)))
        .build();
  }

  private static Outcome outcome(Element element) throws XmlException {
    return new Outcome(
        Math.toIntExact(number(element, "rc")),
        Math.toIntExact(number(element, "status")),
        element.attribute("reason", ""),
        element
            .attribute("restart")
            .map(names ->
                ImmutableSortedSet.copyOf(Splitter.on(' ').omitEmptyStrings().split(names))));
  }

  private static Element call(String name, Call call) {
    OperationOrder order = call.order();
    AgentName agent = order.agent();
    return Element.builder(name)
        .attribute("id", call.id())
        .attribute("key", order.key().toString())
        .attribute("operation", order.operation().name())
        .attribute("interval", order.operation().intervalMillis())
        .attribute("class", agent.standard())
        .attribute("provider", agent.provider())
        .attribute("type", agent.type())
        .attribute("epoch", call.epoch().number())
        .attribute("coordinator", call.epoch().coordinator().value())
        .attribute("ordered", call.orderedMillis())
        .attribute("again", Boolean.toString(call.again()))
        .attribute(FAILURES, Optional.of(call.failures()).filter(n -> n > 0).map(String::valueOf))
        .child(AgentParameters.write("parameters", order.parameters()))
        .build();
  }

  private static Call call(Element element, ManagedResource of) throws XmlException {
    OperationOrder order =
        new OperationOrder(
            key(element, "key"),
            of.id(),
            new AgentName(
                element.attribute("class", ""),
                element.attribute("provider", ""),
                element.attribute("type", "")),
            new OperationKey(element.attribute("operation", ""), number(element, "interval")),
            element.child("parameters").map(AgentParameters::read).orElse(ImmutableSortedMap.of()));
    return new Call(
        number(element, "id"),
        order,
        epoch(element),
        number(element, "ordered"),
        element.attribute("again", "").equals("true"),
        element.has(FAILURES) ? number(element, FAILURES) : 0);
  }

  private static Epoch epoch(Element element) throws XmlException {
    try {
      return new Epoch(
          number(element, "epoch"), new NodeName(element.attribute("coordinator", "")));
    } catch (IllegalArgumentException e) {
      throw wrong(element, "has no epoch: " + e.getMessage());
    }
  }

  private static TransitionKey key(Element element, String attribute) throws XmlException {
    String text = element.attribute(attribute, "");
    return TransitionKey.parse(text)
        .orElseThrow(() -> wrong(element, "has the transition key '" + text + "'"));
  }

  private static long number(Element element, String attribute) throws XmlException {
    String text = element.attribute(attribute, "");
    Long value = Longs.tryParse(text);
    if (value == null) {
      throw wrong(element, "has " + attribute + "='" + text + "', which is no number");
    }
    return value;
  }

  private static XmlException wrong(Element element, String what) {
    return new XmlException(Math.max(1, element.line()), 1, "<" + element.name() + "> " + what);
  }
}

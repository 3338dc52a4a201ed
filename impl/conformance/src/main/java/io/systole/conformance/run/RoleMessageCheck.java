package io.systole.conformance.run;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import io.systole.cib.secrets.SecretNames;
import io.systole.conformance.run.ReceivedWasSentCheck.Fact;
import io.systole.conformance.run.ReceivedWasSentCheck.Subject;
import io.systole.conformance.run.ReceivedWasSentCheck.Weight;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that requests and answers between the roles of a node arrive unchanged. */
final class RoleMessageCheck implements CheckOfClusterTraces {
  private static final String CONTROLLER = "Controller";
  private static final TraceValue NOTHING = TraceValue.of();

  private final ReceivedWasSentCheck ledger;

  /** The keys of the orders that each controller has passed to its executor. */
  private final Set<List<Object>> orders = new HashSet<>();

  RoleMessageCheck(Findings findings) {
    this.ledger = new ReceivedWasSentCheck(findings);
  }

  @Override
  public void read(TraceLine line) {
    switch (line.machine()) {
      case CONTROLLER -> {
        controllerReceives(line);
        line.effects().forEach(effect -> controllerSends(line, effect));
      }
      case "Cib" -> replica(line);
      case "Executor" -> executor(line);
      case "Fencing" -> fencer(line);
      case "Attributes" -> attributes(line);
      default -> {}
    }
  }

  @Override
  public void finish() {
    ledger.finish();
  }

  private void controllerSends(TraceLine line, TraceValue effect) {
    switch (effect.type()) {
      case "Execute" -> {
        orders.add(List.of(line.life(), effect.at("key")));
        ledger.sent(
            line,
            order(
                line, effect.at("epoch"), effect, TracedOrderReader.ofXml(effect.at("operation"))));
      }
      case "SynchroniseCib" -> ledger.sent(line, round(line, effect));
      case "ProposeEdits" ->
          effect.at("edits").items().forEach(one -> ledger.sent(line, edit(line, effect, one)));
      case "Fence" -> ledger.sent(line, request(effect.at("epoch"), effect));
      case "FenceEarly" ->
          ledger.sent(line, request(effect.at("fence", "epoch"), effect.at("fence")));
      default -> {}
    }
  }

  private void controllerReceives(TraceLine line) {
    TraceValue args = line.args();
    switch (line.action()) {
      case "CibChanged" -> ledger.received(line, cib(line, args.at("cib")), Weight.IN_ORDER);
      case "EditsAccepted" -> ledger.received(line, accepted(line, args), Weight.CHECKED);
      case "CibSynchronised" -> ledger.received(line, roundEnd(line, args), Weight.CHECKED);
      case "Executed" -> executed(line);
      case "FenceEnded" -> {
        // Do not look for a failure with a reason text in the fencer's trace. The fencer's shell
        // also refuses requests with such a text, and a shell writes no trace.
        boolean checked = args.at("succeeded").isTrue() || args.at("reason").is("");
        ledger.received(
            line,
            fenced(line, "answer", args.at("epoch"), args),
            checked ? Weight.CHECKED : Weight.UNCHECKED);
      }
      case "FencingHeard" ->
          ledger.received(line, fenced(line, "report", args.at("asOf"), args), Weight.CHECKED);
      case "AttributeChanged" ->
          ledger.received(line, attribute(line, args, args.at("value")), Weight.CHECKED);
      case "AttributesTold" ->
          args.at("values").members().forEach((node, all) -> told(line, node, new TraceValue(all)));
      default -> {}
    }
  }

  /**
   * Records that the controller received a result from its own executor. Skips results from remote
   * nodes, which write no trace. Also skips notifications, whose results name no node.
   */
  private void executed(TraceLine line) {
    TraceValue args = line.args();
    Optional<Element> resource = args.at("result").xml();
    Optional<Element> entry = resource.flatMap(all -> all.child("lrm_rsc_op"));
    if (entry.isPresent() && entry.get().attribute("on_node", "").equals(line.node())) {
      TraceValue result =
          TraceValue.of(
              "resource", resource.get().id(),
              "rc", args.at("rc"),
              "rc-code", entry.get().attribute("rc-code", ""));
      // If the controller has restarted since the order, some results went to its earlier process.
      // The weight ENCLOSED keeps the check from reporting those results as altered.
      boolean own = orders.contains(List.of(line.life(), args.at("key")));
      ledger.received(
          line, result(line, args.at("key"), result), own ? Weight.IN_ORDER : Weight.ENCLOSED);
    }
  }

  private void told(TraceLine line, String node, TraceValue all) {
    for (String name : all.members().keySet()) {
      TraceValue key = TraceValue.of("node", node, "name", name);
      ledger.received(line, attribute(line, key, all.at(name)), Weight.UNCHECKED);
    }
  }

  private void replica(TraceLine line) {
    TraceValue args = line.args();
    if (line.seq() == 1) {
      ledger.perhapsSent(line, cib(line, line.fields().at("initial", "copy", "cib")));
    }
    ledger.sent(line, cib(line, line.state().at("copy", "cib")));
    line.effects("TellChanged").forEach(done -> ledger.sent(line, accepted(line, done)));
    line.effects("TellSynchronised").forEach(end -> ledger.sent(line, roundEnd(line, end)));
    TraceValue change = args.at("change");
    if (line.action().equals("SynchroniseOrdered")) {
      ledger.received(line, round(line, args), Weight.CHECKED);
    } else if (change.at("epoch").isThere()) {
      // Only the DC's changes carry the epoch of a round. Skip the last edit: the CIB manager might
      // have appended that edit to record the change's author.
      List<TraceValue> edits = change.at("edits").items();
      edits.stream()
          .limit(Math.max(1, edits.size() - 1))
          .forEach(one -> ledger.received(line, edit(line, change, one), Weight.IN_ORDER));
    }
  }

  private void executor(TraceLine line) {
    TraceValue order = line.args().at("order");
    if (line.action().equals("Ordered")) {
      Fact fact = order(line, line.args().at("epoch"), order, TracedOrderReader.ofRecord(order));
      // Skip refused orders: they have no effect, and any client of the socket can send one.
      Weight weight = line.isTaken() ? Weight.IN_ORDER : Weight.UNCHECKED;
      ledger.received(line, fact, weight);
    }
    for (TraceValue effect : line.effects("Tell")) {
      TraceValue entry = effect.at("entry");
      TraceValue rc = entry.at("outcome", "rcCode");
      TraceValue result =
          TraceValue.of(
              "resource", entry.at("order", "resource"), "rc", rc, "rc-code", rc.toString());
      ledger.sent(line, result(line, entry.at("order", "key"), result));
    }
  }

  private void fencer(TraceLine line) {
    TraceValue request = line.args().at("request");
    if (request.at("client").is("controller") && request.at("epoch").isThere()) {
      TraceValue asked = aim(request.at("aim"), "timeout", request.at("timeout"));
      ledger.received(line, request(request.at("epoch"), asked), Weight.CHECKED);
    }
    for (TraceValue effect : line.effects("ReplyToClient")) {
      TraceValue record = effect.at("record");
      // When a DC requests its own fencing, two fencers reply: its own and another node's. Count
      // only the reply from the DC's own fencer.
      if (record.at("client").is("controller")
          && record.at("asOf", "coordinator").is(line.node())) {
        ledger.sent(line, fenced(line, "answer", record));
      }
    }
    line.effects("NotifySubscribers")
        .forEach(effect -> ledger.sent(line, fenced(line, "report", effect.at("record"))));
    // A peer's history can show that this node was fenced. The fencer might then notify its
    // subscribers, so allow that notification.
    line.args().at("message", "records").items().stream()
        .filter(record -> record.at("aim", "target").is(line.node()))
        .filter(record -> record.at("conclusion", "status").is("SUCCEEDED"))
        .forEach(record -> ledger.perhapsSent(line, fenced(line, "report", record)));
  }

  private void attributes(TraceLine line) {
    List<TraceValue> changes = line.effects("NotifySubscribers");
    Set<TraceValue> heldBack = changes.isEmpty() ? Set.of() : heldBack(line);
    for (TraceValue change : changes) {
      Fact fact = attribute(line, change.at("key"), change.at("text"));
      // Deletions and private or delayed attributes need not reach the controller. For example, a
      // controller that subscribes after a deletion never receives the deletion.
      if (heldBack.contains(change.at("key")) || !change.at("text").isThere()) {
        ledger.perhapsSent(line, fact);
      } else {
        ledger.sent(line, fact);
      }
    }
  }

  private static Set<TraceValue> heldBack(TraceLine line) {
    Set<TraceValue> keys = new HashSet<>();
    for (TraceValue pair : line.state().at("table", "values").items()) {
      List<TraceValue> both = pair.items();
      TraceValue publication = both.isEmpty() ? NOTHING : both.getLast().at("publication");
      if (publication.at("isPrivate").isTrue() || publication.at("delayMillis").number() > 0) {
        keys.add(both.getFirst());
      }
    }
    return keys;
  }

  private static Fact order(TraceLine line, TraceValue epoch, TraceValue keyed, TraceValue order) {
    return new Subject(line.node(), CONTROLLER, "order", keyed.at("key").toString())
        .is(TraceValue.of("epoch", epoch, "order", order));
  }

  private static Fact round(TraceLine line, TraceValue round) {
    return new Subject(line.node(), CONTROLLER, "round", round.only("epoch", "replicas").toString())
        .is(round.only("source"));
  }

  private static Fact edit(TraceLine line, TraceValue change, TraceValue edit) {
    String digest =
        CanonicalJson.digest(TraceValue.of("epoch", change.at("epoch"), "edit", edit).json());
    return new Subject(line.node(), CONTROLLER, "edit", digest).is(NOTHING);
  }

  /**
   * Identifies a fencing request by epoch, target and action. The epoch is not enough, because the
   * fencer might decline one request of an epoch and accept another.
   */
  private static Fact request(TraceValue epoch, TraceValue fence) {
    return new Subject(
            epoch.at("coordinator").text(),
            CONTROLLER,
            "request for fencing",
            epoch + " " + fence.only("target", "action"))
        .is(fence.only("timeout"));
  }

  /** A CIB, identified by its digest: one version number may recur with different content. */
  private static Fact cib(TraceLine line, TraceValue cib) {
    String digest = Iterables.get(Splitter.on(' ').split(cib.text()), 1, "");
    return new Subject(line.node(), "Cib", "CIB", digest).is(cib);
  }

  private static Fact accepted(TraceLine line, TraceValue answer) {
    return new Subject(line.node(), "Cib", "acknowledgement", answer.at("version").toString())
        .is(NOTHING);
  }

  private static Fact roundEnd(TraceLine line, TraceValue end) {
    return new Subject(line.node(), "Cib", "end of a round", end.at("epoch").toString())
        .is(NOTHING);
  }

  private static Fact result(TraceLine line, TraceValue key, TraceValue result) {
    return new Subject(line.node(), "Executor", "result", key.toString()).is(result);
  }

  private static Fact fenced(TraceLine line, String kind, TraceValue record) {
    boolean succeeded = record.at("conclusion", "status").is("SUCCEEDED");
    return fenced(line, kind, record.at("asOf"), aim(record.at("aim"), "succeeded", succeeded));
  }

  private static Fact fenced(TraceLine line, String kind, TraceValue epoch, TraceValue end) {
    return new Subject(line.node(), "Fencing", kind + " of a fencing", epoch.toString())
        .is(end.only("target", "action", "succeeded"));
  }

  private static TraceValue aim(TraceValue aim, String name, Object value) {
    return TraceValue.of(
        "target",
        aim.at("target"),
        "action",
        Ascii.toLowerCase(aim.at("action").text()),
        name,
        value);
  }

  /** A node attribute. A secret's value is left out, as only some trace lines mask it. */
  private static Fact attribute(TraceLine line, TraceValue key, TraceValue text) {
    boolean secret = SecretNames.isSecret(key.at("name").text());
    return new Subject(line.node(), "Attributes", "attribute", key.only("node", "name").toString())
        .is(secret ? NOTHING : TraceValue.of("value", text));
  }
}

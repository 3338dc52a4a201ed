package io.systole.node.journal;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.node.journal.ClusterEvent.ConfigurationChanged;
import io.systole.node.journal.ClusterEvent.Decided;
import io.systole.node.journal.ClusterEvent.EventsDropped;
import io.systole.node.journal.ClusterEvent.FailureCleared;
import io.systole.node.journal.ClusterEvent.FencingEnded;
import io.systole.node.journal.ClusterEvent.FencingRequested;
import io.systole.node.journal.ClusterEvent.HealthChanged;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.node.journal.ClusterEvent.NodeLeft;
import io.systole.node.journal.ClusterEvent.NodeStarted;
import io.systole.node.journal.ClusterEvent.NodeStopping;
import io.systole.node.journal.ClusterEvent.OperationEnded;
import io.systole.node.journal.ClusterEvent.ProblemLogged;
import io.systole.node.journal.ClusterEvent.Result;
import io.systole.node.journal.ClusterEvent.RevertDecided;
import io.systole.node.journal.ClusterEvent.ViewChanged;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Converts journal entries to and from XML, for files and messages. Other versions of Systole read
 * this XML, so tags and attributes may be added but not renamed.
 */
public final class JournalCodec {

  /**
   * The XML tag for an operation's result that this node learned only from the CIB. Older releases
   * ignore this tag, so they do not count the same result twice.
   */
  private static final String COPY = "operation-seen";

  private static final String TOLERATED = "failure-tolerated";

  private JournalCodec() {}

  public static Element write(JournalEntry entry) {
    return Element.builder("entry")
        .attribute("id", entry.id())
        .attribute("time", entry.time().toEpochMilli())
        .attribute("node", entry.node())
        .attribute("role", entry.role())
        .child(SecretRedaction.STANDARD.element(event(entry.event()).build()))
        .build();
  }

  /** Parses an entry; empty if it is damaged, or has an event that only a later version knows. */
  public static Optional<JournalEntry> read(Element entry) {
    Fields in = new Fields(entry);
    try {
      return entry.children().stream()
          .findFirst()
          .map(event ->
              new JournalEntry(
                  in.text("id"),
                  in.time("time"),
                  in.text("node"),
                  in.text("role"),
                  event(new Fields(event))));
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }

  private static Element.Builder event(ClusterEvent event) {
    return switch (event) {
      case ConfigurationChanged e -> change(e);
      case ViewChanged e -> view(e);
      case NodeStopping e -> Element.builder("node-stopping").attribute("node", e.node());
      case NodeStarted e -> start(e);
      case ClusterEvent.AllNodesLost e ->
          Element.builder("all-lost")
              .attribute("last-sign", e.lastSign().toEpochMilli())
              .children(interruptions(e.interrupted()));
      case NodeLeft e -> nodeLeft(e);
      case Decided e ->
          Element.builder("decision")
              .attribute("subject", e.subject())
              .attribute("service", e.service())
              .attribute("text", e.text())
              .children(e.basis().map(DecisionInputsCodec::write).stream().toList());
      case OperationEnded e -> operation(e.call().copied() ? COPY : "operation", e);
      case ClusterEvent.FailureTolerated e ->
          operation(TOLERATED, e.failure())
              .attribute("failures", e.failures())
              .attribute("limit", e.limit());
      case FailureCleared e ->
          Element.builder("failure-cleared")
              .attribute("resource", e.resource())
              .attribute("service", e.service())
              .attribute("node", e.node());
      case FencingRequested e ->
          Element.builder("fencing-requested")
              .attribute("target", e.target())
              .attribute("action", e.action());
      case FencingEnded e -> fencing(e);
      case ClusterEvent.NodeFoundOff e ->
          Element.builder("node-off")
              .attribute("node", e.node())
              .attribute("devices", String.join(" ", e.devices()))
              .attribute("silent-millis", e.silentMillis());
      case HealthChanged e ->
          Element.builder("health")
              .attribute("check", e.check())
              .attribute("color", e.color())
              .attribute("reason", e.reason());
      case RevertDecided e ->
          Element.builder("revert")
              .attribute("outcome", e.outcome().name())
              .attribute("down", String.join(" ", e.down()));
      case ProblemLogged e ->
          Element.builder("problem")
              .attribute("severe", Boolean.toString(e.severe()))
              .attribute("message", e.message());
      case EventsDropped e -> Element.builder("dropped").attribute("count", e.count());
    };
  }

  private static ClusterEvent event(Fields in) {
    return switch (in.element().name()) {
      case "change" -> change(in);
      case "view" -> view(in);
      case "node-stopping" -> new NodeStopping(in.text("node"));
      case "node-left" -> nodeLeft(in);
      case "node-started" -> start(in);
      case "all-lost" -> new ClusterEvent.AllNodesLost(in.time("last-sign"), in.interruptions());
      case "decision" ->
          new Decided(
              in.text("subject"),
              in.text("service"),
              in.text("text"),
              in.element().child("basis").map(DecisionInputsCodec::read));
      case "operation", COPY -> operation(in);
      case TOLERATED ->
          new ClusterEvent.FailureTolerated(
              operation(in), in.number("failures"), in.number("limit"));
      case "failure-cleared" ->
          new FailureCleared(in.text("resource"), in.text("service"), in.text("node"));
      case "fencing-requested" -> new FencingRequested(in.text("target"), in.text("action"));
      case "fencing" -> fencing(in);
      case "node-off" ->
          new ClusterEvent.NodeFoundOff(
              in.text("node"), in.names("devices"), in.number("silent-millis"));
      case "health" -> new HealthChanged(in.text("check"), in.text("color"), in.text("reason"));
      case "revert" ->
          new RevertDecided(
              ClusterEvent.RevertOutcome.valueOf(in.text("outcome")), in.names("down"));
      case "problem" -> new ProblemLogged(in.flag("severe"), in.text("message"));
      case "dropped" -> new EventsDropped(in.number("count"));
      default -> throw new IllegalArgumentException("unknown event " + in.element().name());
    };
  }

  private static Element.Builder change(ConfigurationChanged e) {
    return Element.builder("change")
        .attribute("version", e.version())
        .attribute("user", e.user())
        .attribute("origin", e.origin())
        .attribute("automatic", Boolean.toString(e.automatic()))
        .children(ConfigurationDifferenceCodec.write(e.difference()))
        .attribute("omitted", e.omitted());
  }

  private static ConfigurationChanged change(Fields in) {
    return new ConfigurationChanged(
        in.text("version"),
        in.text("user"),
        in.text("origin"),
        in.flag("automatic"),
        ConfigurationDifferenceCodec.read(in.element()),
        in.small("omitted"));
  }

  private static Element.Builder view(ViewChanged e) {
    return Element.builder("view")
        .attribute("view", e.view())
        .attribute("nodes", String.join(" ", e.nodes()))
        .attribute("members", String.join(" ", e.members()))
        .attribute("joined", String.join(" ", e.joined()))
        .attribute("quorate", Boolean.toString(e.quorate()));
  }

  private static ViewChanged view(Fields in) {
    return new ViewChanged(
        in.text("view"),
        in.names("nodes"),
        in.names("members"),
        in.names("joined"),
        in.flag("quorate"));
  }

  private static Element.Builder start(NodeStarted e) {
    return Element.builder("node-started")
        .attribute("node", e.node())
        .attribute("since", e.since().toEpochMilli())
        .attribute(
            "last-sign", e.lastRun().map(run -> Long.toString(run.lastSign().toEpochMilli())))
        .attribute("epoch", e.lastRun().map(run -> Long.toString(run.epoch())))
        .attribute("survivors", String.join(" ", e.survivors()))
        .children(interruptions(e.needed()));
  }

  private static NodeStarted start(Fields in) {
    return new NodeStarted(
        in.text("node"),
        in.time("since"),
        in.element()
            .attribute("last-sign")
            .map(_ -> new ClusterEvent.LastRun(in.time("last-sign"), in.number("epoch"))),
        in.names("survivors"),
        in.interruptions());
  }

  private static Element.Builder nodeLeft(NodeLeft e) {
    return Element.builder("node-left")
        .attribute("view", e.view())
        .attribute("node", e.node())
        .attribute("expected", Boolean.toString(e.expected()))
        .attribute("quorate", Boolean.toString(e.quorate()))
        .attribute("detection-millis", e.detectionMillis())
        .attribute("epoch", e.epoch())
        .children(interruptions(e.interrupted()));
  }

  private static NodeLeft nodeLeft(Fields in) {
    return new NodeLeft(
        in.text("view"),
        in.text("node"),
        in.flag("expected"),
        in.flag("quorate"),
        in.number("detection-millis"),
        in.interruptions(),
        in.element().has("epoch") ? in.number("epoch") : 0);
  }

  private static Element.Builder operation(String name, OperationEnded e) {
    return Element.builder(name)
        .attribute("resource", e.resource())
        .attribute("service", e.service())
        .attribute("node", e.node())
        .attribute("operation", e.operation())
        .attribute("interval-millis", e.intervalMillis())
        .attributes("call", e.call().id(), "round", e.call().round())
        .child(result(e.result()))
        .children(interruptions(e.interrupted()));
  }

  private static OperationEnded operation(Fields in) {
    return new OperationEnded(
        in.text("resource"),
        in.text("service"),
        in.text("node"),
        in.text("operation"),
        in.number("interval-millis"),
        in.result(),
        in.interruptions(),
        new ClusterEvent.Call(in.text("call"), in.text("round"), in.element().is(COPY)));
  }

  private static Element.Builder fencing(FencingEnded e) {
    return Element.builder("fencing")
        .attribute("fencing", e.fencing())
        .attribute("target", e.target())
        .attribute("action", e.action())
        .attribute("succeeded", Boolean.toString(e.succeeded()))
        .attribute("executor", e.executor())
        .attribute("client", e.client())
        .attribute("started", e.started().toEpochMilli())
        .attribute("reason", e.reason())
        .children(interruptions(e.interrupted()));
  }

  private static FencingEnded fencing(Fields in) {
    return new FencingEnded(
        in.text("fencing"),
        in.text("target"),
        in.text("action"),
        in.flag("succeeded"),
        in.text("executor"),
        in.text("client"),
        in.time("started"),
        in.text("reason"),
        in.interruptions());
  }

  private static List<Element> interruptions(List<Interruption> all) {
    return all.stream()
        .map(one ->
            Element.builder("interrupted")
                .attributes("service", one.service(), "resource", one.resource())
                .attribute("promoted", Boolean.toString(one.promoted()))
                .build())
        .toList();
  }

  private static Element result(Result result) {
    return Element.builder("result")
        .attribute("failed", Boolean.toString(result.failed()))
        .attribute("code", result.code())
        .attribute("status", result.status())
        .attribute("took-millis", result.tookMillis())
        .attributes("reason", result.reason(), "output", result.output())
        .build();
  }

  /** Reads an element's XML attributes. A bad number throws {@link IllegalArgumentException}. */
  private record Fields(Element element) {

    String text(String name) {
      return element.attribute(name, "");
    }

    long number(String name) {
      return Long.parseLong(text(name));
    }

    int small(String name) {
      return Integer.parseInt(text(name));
    }

    boolean flag(String name) {
      return Boolean.parseBoolean(text(name));
    }

    Instant time(String name) {
      return Instant.ofEpochMilli(number(name));
    }

    ImmutableList<String> names(String name) {
      return ImmutableList.copyOf(Splitter.on(' ').omitEmptyStrings().split(text(name)));
    }

    ImmutableList<Interruption> interruptions() {
      return element.children("interrupted").stream()
          .map(Fields::new)
          .map(in -> new Interruption(in.text("service"), in.text("resource"), in.flag("promoted")))
          .collect(ImmutableList.toImmutableList());
    }

    Result result() {
      Fields in = new Fields(element.child("result").orElse(element));
      return new Result(
          in.flag("failed"),
          in.small("code"),
          in.small("status"),
          in.number("took-millis"),
          in.text("reason"),
          in.text("output"));
    }
  }
}

package io.systole.daemons.fencer;

import com.google.common.primitives.Longs;
import io.systole.cib.EpochCodec;
import io.systole.cib.values.Values;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.FencingRecordXml;
import io.systole.protocol.fencing.FencingRefusal;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.WitnessedFencings;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Converts the messages between the fencer and its clients, as defined in schemas/ipc. */
final class FencerMessages {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration LONGEST_TIMEOUT = Duration.ofDays(1);

  /** The error when this node has tried to fence itself and is still running. */
  static final IpcError STILL_ON =
      new IpcError(
          "still-on",
          "no device has turned this node off, and there is no other node that could",
          "configure a device for it");

  static final IpcError OTHER_FENCING =
      new IpcError(
          "other-fencing", "another fencing of the node came first", "wait for its result");

  static final IpcError NOT_CONFIGURED =
      new IpcError(
          "not-configured",
          "this node's fencer has not received the fence devices and levels",
          "see whether the node's controller runs and has joined, or ask on another node");

  private FencerMessages() {}

  static FenceRequest fence(long handle, Element body, String client) {
    FencingAction action =
        FencingAction.ofWord(body.attribute("action", ""))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "<fence> has the action '"
                        + body.attribute("action", "")
                        + "'; allowed are off, on and reboot"));
    return new FenceRequest(
        handle,
        client,
        new Aim(new NodeName(body.attribute("target", "")), action),
        timeout(body),
        epoch(body),
        body.attribute("confirmed", "false").equals("true"),
        Values.isTrue(body.attribute("early", "")));
  }

  /**
   * Names the sender of a request. An administrator's command gets its Unix user appended, as the
   * kernel reports it. The DC's requests, recognized by their epoch, get no user.
   */
  static String client(IpcRequest request) {
    String name = request.body().attribute("client", request.peer().role());
    return request.body().has("epoch")
        ? name
        : name + " (" + request.peer().credentials().user() + ")";
  }

  static Duration delay(Element body) {
    return body.has("delay-millis") ? millis(body, "delay-millis") : Duration.ZERO;
  }

  static Optional<Epoch> epoch(Element body) {
    if (!body.has("epoch")) {
      return Optional.empty();
    }
    return Optional.of(
        new Epoch(number(body, "epoch"), new NodeName(body.attribute("coordinator", ""))));
  }

  /** All known fencing operations, oldest first. */
  static Element history(FencingHistory history, Optional<Epoch> epoch) {
    Element.Builder told = Element.builder("fence-operations");
    epoch.ifPresent(seen -> EpochCodec.write(seen, "epoch", "coordinator", told));
    return told.children(history.records().values().stream().map(FencingRecordXml::told).toList())
        .build();
  }

  /** Builds the reply to {@code <valid-fencings>}: how long ago each fencing began and ended. */
  static Element ages(WitnessedFencings witness, FencingHistory visible, Duration now) {
    return Element.builder("fencing-ages")
        .children(
            witness.valid().values().stream()
                .filter(one -> visible.record(one.record().id()).isPresent())
                .map(one ->
                    Element.builder("fencing-age")
                        .attribute("target", one.record().aim().target().value())
                        .attribute("action", one.record().aim().action().word())
                        .attribute("began-millis", now.minus(one.watch().began()).toMillis())
                        .attribute("ended-millis", now.minus(one.ended()).toMillis())
                        .attribute("returned", Boolean.toString(one.watch().returned()))
                        .build())
                .toList())
        .build();
  }

  static IpcError error(Refusal refusal, FencingState state) {
    String code = refusal.name().toLowerCase(Locale.ROOT).replace('_', '-');
    if (refusal == FencingRefusal.STALE_EPOCH) {
      return new IpcError(
          code,
          "the coordinator has been replaced; the present epoch is "
              + state.surroundings().epoch().map(Epoch::toString).orElse("unknown"),
          "ask the present DC");
    }
    if (refusal == FencingRefusal.NOT_IN_VIEW) {
      return new IpcError(
          code,
          "this node's fencer has not met the others yet",
          "wait until the node is in the cluster (systole status), and ask again");
    }
    if (refusal == FencingRefusal.TOO_MANY_ROUNDS) {
      return new IpcError(
          code,
          FencingState.MAX_ROUNDS + " fencing operations of this node are under way",
          "wait until some have ended");
    }
    if (refusal == FencingRefusal.TARGET_IS_MEMBER) {
      return new IpcError(
          code,
          "the node takes part in the cluster, so it is not off",
          "fence it (systole fence NODE --action off), or turn it off and confirm that then");
    }
    return new IpcError(code, "the fencer refused: " + code, "see the fencer's log");
  }

  /** The timeout that a request sets for the agents. */
  static Duration timeout(Element body) {
    return body.has("timeout-millis") ? millis(body, "timeout-millis") : DEFAULT_TIMEOUT;
  }

  private static Duration millis(Element body, String attribute) {
    long millis = number(body, attribute);
    if (millis < 1 || millis > LONGEST_TIMEOUT.toMillis()) {
      throw new IllegalArgumentException(
          attribute + " is " + millis + "; allowed are 1 to " + LONGEST_TIMEOUT.toMillis());
    }
    return Duration.ofMillis(millis);
  }

  private static long number(Element body, String attribute) {
    String text = body.attribute(attribute, "");
    Long number = Longs.tryParse(text);
    if (number == null) {
      throw new IllegalArgumentException(
          "<" + body.name() + "> has " + attribute + " '" + text + "'; it is a whole number");
    }
    return number;
  }
}

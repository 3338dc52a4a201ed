package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.agents.AgentResult;
import io.systole.agents.FenceAction;
import io.systole.ipc.IpcError;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.DelayRange;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingLevel;
import io.systole.protocol.fencing.FencingMessageCodec;
import io.systole.protocol.fencing.FencingPreview;
import io.systole.protocol.fencing.FencingState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers questions about this node's fence devices. Other fencers are allowed to ask too, because
 * no question turns a node off or on.
 */
final class FenceDeviceQueryHandler {

  static final String DEVICES = "fence-devices";
  static final String TEST = "test-device";

  private static final ImmutableSet<FenceAction> HARMLESS =
      ImmutableSet.of(
          FenceAction.MONITOR, FenceAction.STATUS, FenceAction.LIST, FenceAction.VALIDATE);

  private final FenceAgentCalls agents;
  private final WatchdogFenceableNodes watchdogs;
  private final RecoveryOnEvidenceToggle evidence;
  private final Supplier<FencingState> state;

  FenceDeviceQueryHandler(
      FenceAgentCalls agents,
      WatchdogFenceableNodes watchdogs,
      RecoveryOnEvidenceToggle evidence,
      Supplier<FencingState> state) {
    this.evidence = evidence;
    this.agents = agents;
    this.watchdogs = watchdogs;
    this.state = state;
  }

  /**
   * Answers a question. The answer is delayed if a fence agent has to run first.
   *
   * @throws IllegalArgumentException if this version does not know the question
   */
  void ask(Element question, ReplyDestination reply) {
    switch (question.name()) {
      case DEVICES -> devices(question, reply);
      case TEST -> test(question, reply);
      default -> throw new IllegalArgumentException("nobody can ask <" + question.name() + ">");
    }
  }

  private void devices(Element question, ReplyDestination reply) {
    ImmutableList<FenceDevice> all = state.get().configuration().devices().values().asList();
    Optional<NodeName> target = question.attribute("target").map(NodeName::new);
    if (target.isEmpty()) {
      reply.reply(
          Element.builder("known-devices")
              .attribute("node", state.get().self().value())
              .children(all.stream().map(device -> described(device).build()).toList())
              .children(watchdogs.report())
              .children(evidence.report())
              .build());
      return;
    }
    Aim aim = new Aim(target.get(), FencingAction.REBOOT);
    Duration timeout = FencerMessages.timeout(question);
    able(all, aim, able -> reply.reply(known(able, aim, timeout)));
  }

  /** Finds the devices that can fence a node. Some agents have to be asked. */
  private void able(
      ImmutableList<FenceDevice> all, Aim aim, Consumer<ImmutableList<FenceDevice>> found) {
    ImmutableList<FenceDevice> candidates =
        all.stream()
            .filter(device -> device.can(aim.action()) && watchdogs.allows(device, aim.target()))
            .collect(ImmutableList.toImmutableList());
    if (candidates.isEmpty()) {
      found.accept(candidates);
      return;
    }
    SortedMap<String, Boolean> answers = new TreeMap<>();
    for (FenceDevice device : candidates) {
      agents.canFence(
          device,
          aim.target(),
          capable -> {
            answers.put(device.id(), capable);
            if (answers.size() == candidates.size()) {
              found.accept(
                  candidates.stream()
                      .filter(d -> answers.getOrDefault(d.id(), false))
                      .collect(ImmutableList.toImmutableList()));
            }
          });
    }
  }

  private Element known(ImmutableList<FenceDevice> able, Aim aim, Duration timeout) {
    Element.Builder known =
        Element.builder("known-devices").attribute("node", state.get().self().value());
    for (FenceDevice device : able) {
      DelayRange delay = device.delay().of(aim.target());
      known.child(
          described(device)
              .attribute("port", device.hosts().port(aim.target()))
              .attribute("delay-millis", delay.base().toMillis())
              .attribute("longest-delay-millis", delay.max().toMillis())
              .child(
                  FencingMessageCodec.offer(
                      FencingPreview.offer(state.get(), device, aim, timeout)))
              .build());
    }
    for (FencingLevel level : state.get().configuration().levels(aim.target())) {
      if (!level.isAnyDevice()) {
        known.child(Element.of("fence-level", "devices", String.join(",", level.devices())));
      }
    }
    return known.build();
  }

  private static Element.Builder described(FenceDevice device) {
    return Element.builder("fence-device")
        .attribute("id", device.id())
        .attribute("agent", device.agent())
        .attribute(
            "targets",
            String.join(" ", device.hosts().listed().stream().map(NodeName::value).toList()))
        .attribute("runs-here", Boolean.toString(device.verified()));
  }

  private void test(Element question, ReplyDestination reply) {
    String id = question.attribute("device", "");
    Optional<FenceDevice> device = state.get().configuration().device(id);
    if (device.isEmpty()) {
      reply.fail(
          new IpcError(
              "no-such-device",
              "there is no fence device '" + id + "' that " + state.get().self() + " could use",
              "see 'stonith_admin --list-registered'"));
      return;
    }
    FenceAction action =
        FenceAction.of(question.attribute("action", ""))
            .filter(HARMLESS::contains)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "<test-device> has the action '"
                        + question.attribute("action", "")
                        + "'; allowed are monitor, status, list and validate-all"));
    Optional<NodeName> target = question.attribute("target").map(NodeName::new);
    if (action.hasTarget() && target.isEmpty()) {
      throw new IllegalArgumentException("<test-device action=\"" + action + "\"> lacks a target");
    }
    agents.test(
        device.get(),
        new FenceAgentCalls.Test(action, target, FencerMessages.timeout(question)),
        result -> reply.reply(tested(id, action, result)));
  }

  private static Element tested(String device, FenceAction action, AgentResult result) {
    return Element.builder("device-tested")
        .attribute("device", device)
        .attribute("action", action.toString())
        .attribute("status", result.isOk() ? "ok" : "failed")
        .attribute("ended", result.status().name().toLowerCase(Locale.ROOT))
        .attribute("exit-code", result.exitCode())
        .attribute("took-millis", result.took().toMillis())
        .attribute("reason", result.reason())
        .child(Element.builder("output").text(result.output().text()).build())
        .build();
  }
}

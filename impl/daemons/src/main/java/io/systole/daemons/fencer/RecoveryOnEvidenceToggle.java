package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.journal.EventJournal;
import io.systole.protocol.evidence.DevicesProvingPowerOff;
import io.systole.protocol.evidence.RecoveryOnEvidenceOption;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * Turns recovery on evidence on and off. Until the option is first turned on, it uses no thread,
 * file, socket or timer. Only the fencer's event loop may use this.
 */
final class RecoveryOnEvidenceToggle {
  private final RoleContext context;
  private final PowerQueries queries;
  private Optional<Kept> kept = Optional.empty();
  private Optional<EvidenceShell> shell = Optional.empty();
  private List<String> links;

  /**
   * The parts that each new {@code EvidenceShell} reuses. Because the worker thread is shared, the
   * old shell frees the UDP port before the new shell opens it.
   */
  private record Kept(Platform.Worker worker, EventJournal journal) {}

  RecoveryOnEvidenceToggle(RoleContext context, PowerQueries queries) {
    this.context = context;
    this.queries = queries;
    this.links = links();
    context.onEngineChange(this::followLinks);
  }

  /** Opens or closes the {@code EvidenceShell} as configured. Replaces a shell that failed. */
  void configured(Element devices) {
    if (!Values.isTrue(devices.attribute(RecoveryOnEvidenceOption.ATTRIBUTE, ""))) {
      closeShell();
    } else if (shell.isEmpty() || shell.get().isClosed()) {
      openShell();
    }
  }

  /** Reports why recovery on evidence does not work on this node; empty if it works. */
  List<Element> report() {
    return shell.flatMap(EvidenceShell::obstacle).stream().toList();
  }

  /** Reopens the {@code EvidenceShell} if this node's network addresses have changed. */
  private void followLinks() {
    List<String> before = links;
    links = links();
    if (shell.isPresent() && !links.equals(before)) {
      closeShell();
      openShell();
    }
  }

  private List<String> links() {
    return context
        .configuration()
        .member()
        .map(NodeConfiguration.Member::addresses)
        .orElse(ImmutableList.of());
  }

  private void openShell() {
    Platform platform = context.platform();
    Kept shared =
        kept.orElseGet(
            () -> new Kept(platform.worker("evidence"), platform.journal(FencerRole.NAME)));
    kept = Optional.of(shared);
    shell = Optional.of(new EvidenceShell(context, queries, shared.worker(), shared.journal()));
  }

  private void closeShell() {
    shell.ifPresent(EvidenceShell::close);
    shell = Optional.empty();
  }

  /**
   * Call this when a fence agent starts, and run the returned task if the agent succeeds. The task
   * records the success as evidence, if the device cuts the target's power.
   */
  Runnable agentStarts(FencingEffect.RunAgent run, FencingConfiguration configuration) {
    return shell.isPresent()
            && DevicesProvingPowerOff.areCutBy(configuration, run.device(), run.aim())
        ? shell.get().fencingBegins(run.aim().target())
        : () -> {};
  }

  void stop() {
    closeShell();
    kept.ifPresent(shared -> {
      shared.worker().close();
      shared.journal().close();
    });
  }
}

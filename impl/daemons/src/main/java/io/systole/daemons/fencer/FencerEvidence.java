package io.systole.daemons.fencer;

import io.systole.cib.values.Values;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.journal.EventJournal;
import io.systole.protocol.evidence.EvidenceOption;
import io.systole.protocol.evidence.PowerSupplies;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Turns recovery on evidence on and off. Until it is first turned on it has no thread, file, socket
 * or timer. For the fencer's event loop alone.
 */
final class FencerEvidence {
  private final RoleContext context;
  private final PowerQueries queries;
  private Optional<Kept> kept = Optional.empty();
  private Optional<EvidenceShell> shell = Optional.empty();

  /** All shells share one worker, so that each frees the port before the next one opens it. */
  private record Kept(Platform.Worker worker, EventJournal journal) {}

  FencerEvidence(RoleContext context, PowerQueries queries) {
    this.context = context;
    this.queries = queries;
  }

  /** Follows the controller's {@code <devices>}. A shell that has failed is replaced. */
  void configured(Element devices) {
    if (!Values.isTrue(devices.attribute(EvidenceOption.ATTRIBUTE, ""))) {
      shell.ifPresent(EvidenceShell::close);
      shell = Optional.empty();
    } else if (shell.isEmpty() || shell.get().isClosed()) {
      Platform platform = context.platform();
      Kept shared =
          kept.orElseGet(
              () -> new Kept(platform.worker("evidence"), platform.journal(FencerRole.NAME)));
      kept = Optional.of(shared);
      shell = Optional.of(new EvidenceShell(context, queries, shared.worker(), shared.journal()));
    }
  }

  /** Returns the handler for the success of an agent that starts now. */
  Runnable agentStarts(FencingEffect.RunAgent run, FencingConfiguration configuration) {
    return shell.isPresent() && PowerSupplies.areCutBy(configuration, run.device(), run.aim())
        ? shell.get().fencingBegins(run.aim().target())
        : () -> {};
  }

  void stop() {
    shell.ifPresent(EvidenceShell::close);
    kept.ifPresent(shared -> {
      shared.worker().close();
      shared.journal().close();
    });
  }
}

package io.systole.protocol.evidence;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.options.OptionValues;
import java.util.Optional;

/** Reads the cluster option {@code recovery-on-evidence}. */
public final class RecoveryOnEvidenceOption {
  /** The attribute of {@code <devices>} by which a controller passes the option to its fencer. */
  public static final String ATTRIBUTE = "recovery-on-evidence";

  private RecoveryOnEvidenceOption() {}

  public static boolean isInEffect(OptionValues options) {
    return options.flag(ClusterOption.RECOVERY_ON_EVIDENCE) && obstacle(options).isEmpty();
  }

  /**
   * Returns the reason why the cluster options rule out recovery on evidence, if they do. With
   * fencing off or a watchdog timeout set, the cluster recovers resources without proof from a
   * fence device. A node that is expelled early might then still run a recovered resource.
   */
  public static Optional<String> obstacle(OptionValues options) {
    if (!options.flag(ClusterOption.FENCING_ENABLED)) {
      return Optional.of("fencing is off");
    }
    return FencingWatchdogTimeout.of(options).isSet()
        ? Optional.of("fencing-watchdog-timeout is set")
        : Optional.empty();
  }
}

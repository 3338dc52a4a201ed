package io.systole.protocol.evidence;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.options.OptionValues;
import java.util.Optional;

/** Reads the cluster option {@code recovery-on-evidence}. */
public final class EvidenceOption {
  /** The attribute of {@code <devices>} by which a controller passes the option to its fencer. */
  public static final String ATTRIBUTE = "recovery-on-evidence";

  private EvidenceOption() {}

  public static boolean isInEffect(OptionValues options) {
    return options.flag(ClusterOption.RECOVERY_ON_EVIDENCE) && obstacle(options).isEmpty();
  }

  /**
   * Returns the cluster option that rules out recovery on evidence, if any. Without fencing, or
   * with a watchdog timeout, resources are recovered without a device's confirmation. Removing a
   * node from the view early could then start a resource twice.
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

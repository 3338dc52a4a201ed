package io.systole.admin.checks;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.protocol.evidence.RecoveryOnEvidenceOption;

/** Finds settings that keep the option {@code recovery-on-evidence} from having any effect. */
record RecoveryOnEvidenceChecks(OptionValues options, CorosyncConf conf, Findings out) {
  void check() throws CorosyncConf.MalformedException {
    if (!options.flag(ClusterOption.RECOVERY_ON_EVIDENCE)) {
      return;
    }
    RecoveryOnEvidenceOption.obstacle(options).ifPresent(this::unused);
    if (conf.values().containsKey("quorum.device.model")) {
      unused("the cluster has a quorum device");
    }
    if (!conf.value("totem", "transport").orElse("knet").equals("knet")) {
      unused("the transport is not knet");
    }
  }

  private void unused(String reason) {
    out.add(
        Check.EVIDENCE_UNUSED,
        "recovery-on-evidence has no effect, since " + reason,
        "recovery-on-evidence=false",
        "crm_attribute --name recovery-on-evidence --delete");
  }
}

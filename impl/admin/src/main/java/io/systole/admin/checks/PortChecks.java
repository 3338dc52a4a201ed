package io.systole.admin.checks;

import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.store.StoreStatus;
import io.systole.cib.options.ClusterOption;
import io.systole.node.access.CertificateFile;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Instant;
import java.util.List;

/** Checks that the configured ports of one node are open, and their certificates valid. */
record PortChecks(Findings out) {

  private static final String RENEW = "replace the file; it is read again without a restart";

  void certificates(List<CertificateFile> files, Instant now) {
    for (CertificateFile one : files) {
      try {
        Check check = one.end().isAfter(now) ? Check.CERTIFICATE_EXPIRY : Check.CERTIFICATE_INVALID;
        String expected = "valid for " + CertificateFile.NOTICE.toDays() + " more days";
        one.warning(now).ifPresent(text -> out.add(check, text, expected, RENEW));
      } catch (AccessDeniedException e) {
        out.add(Check.NOT_CHECKED, one.file() + " can't be read by this user", "", "");
      } catch (IOException e) {
        out.add(
            Check.CERTIFICATE_INVALID,
            one.file() + " is unusable: " + e,
            "a certificate in PEM",
            RENEW);
      }
    }
  }

  void store(StoreStatus status) {
    status
        .closedPort()
        .ifPresent(why ->
            out.add(
                Check.PORT_CLOSED,
                "the store is out of reach, since " + why,
                "an open port",
                "see <coordination> in systole.xml"));
  }

  /** Reports why the fencer lacks the heartbeats that {@code recovery-on-evidence} needs. */
  void heartbeats(Element devices) {
    for (Element obstacle : devices.children("evidence-obstacle")) {
      out.add(
          Check.EVIDENCE_UNUSED,
          "a failover waits for the token, since " + obstacle.attribute("reason", ""),
          "heartbeats from all nodes",
          obstacle.attribute("remedy", ""));
    }
  }

  /** Checks that this node listens on the ports for remote CIB access that the CIB configures. */
  void remoteAccess(ScriptRunner shell, Element cib) throws AdminException {
    for (ClusterOption option :
        List.of(ClusterOption.REMOTE_TLS_PORT, ClusterOption.REMOTE_CLEAR_PORT)) {
      Integer port = Ints.tryParse(cib.attribute(option.word(), ""));
      if (port != null
          && port > 0
          && shell.ask("ss -Hltn 'sport = :" + port + "'").filter(String::isBlank).isPresent()) {
        out.add(
            Check.PORT_CLOSED,
            "the " + option.word() + " " + port + " is closed",
            "an open port",
            "see <remote> in systole.xml; the log of the CIB manager has the reason");
      }
    }
  }
}

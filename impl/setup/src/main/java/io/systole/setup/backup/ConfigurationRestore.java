package io.systole.setup.backup;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Preview;
import io.systole.admin.change.SuccessCriteria;
import io.systole.admin.file.Apply;
import io.systole.admin.secrets.SecretCopies;
import io.systole.cib.CibVersion;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Restores a backup's secrets and configuration, but not its node list, into a running cluster. */
public record ConfigurationRestore(Session session, Backup backup) {

  /**
   * The changes that a restore would make.
   *
   * @param secrets the backup's secrets that are missing or different on this node
   * @param foreignNodes the backup's nodes that are not in the cluster. The restore skips them
   */
  public record Outlook(
      Preview preview,
      ImmutableList<SecretCopies.Secret> secrets,
      List<String> foreignNodes,
      SuccessCriteria expectation) {

    public boolean changes() {
      return !secrets.isEmpty() || !preview.difference().isEmpty();
    }
  }

  /**
   * Previews the restore, and changes nothing.
   *
   * @param force whether to accept a backup of another cluster
   */
  public Outlook preview(boolean force, Instant now) throws AdminException {
    NodeConfiguration self = session.configuration();
    if (!force && !self.cluster().equals(backup.origin().cluster())) {
      throw new AdminException(
          Kind.UNSAFE,
          String.format(
              Locale.ROOT,
              "the backup is of the cluster %s, and this is %s",
              backup.origin().cluster(),
              self.cluster()),
          "Two clusters must not run the same services. Add --force if the other one is gone.");
    }
    Changes.Done<Apply.Applied> planned =
        Changes.preview(session, Apply.restoring(backup.cib()), now);
    return new Outlook(
        planned.preview().orElseThrow(),
        backup.secrets().stream()
            .filter(secret -> !has(Secrets.of(self), secret))
            .collect(ImmutableList.toImmutableList()),
        planned.result().foreignNodes(),
        planned.expectation());
  }

  /** Restores the secrets, then the CIB: agents need the secrets as soon as the CIB changes. */
  public CibVersion apply(Outlook outlook) throws AdminException {
    if (!outlook.secrets().isEmpty()) {
      NodeConfiguration self = session.configuration();
      SecretCopies copies = new SecretCopies(session, self, session.cluster().query(""));
      copies.checkReach();
      copies.send(outlook.secrets());
      // Write this node's copies last. A retry takes them as proof that all nodes have the secrets.
      try {
        for (SecretCopies.Secret secret : outlook.secrets()) {
          Secrets.of(self).set(secret.resource(), secret.parameter(), secret.value());
        }
      } catch (Secrets.SecretException e) {
        throw new AdminException(
            Kind.CANNOT_CREATE, String.valueOf(e.getMessage()), "Run this as root.");
      }
    }
    return Changes.applyAsPreviewed(
            session, Apply.restoring(backup.cib()), outlook.preview().basis())
        .version();
  }

  private static boolean has(Secrets secrets, SecretCopies.Secret secret) {
    try {
      return secrets.checked(secret.resource(), secret.parameter()).equals(secret.value());
    } catch (Secrets.SecretException missingOrDamaged) {
      return false;
    }
  }
}

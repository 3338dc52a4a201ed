package io.systole.daemons.cib;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.Finding;
import io.systole.cib.lineage.LinePosition;
import io.systole.cib.lineage.Lineage;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.SaveResult;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.Epoch;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Adopts a {@code cib.xml} that was replaced while the node was stopped. If the file was deleted,
 * the stored CIB is discarded. Tools such as pcs restore a backup or destroy a cluster this way.
 *
 * @param aside the file that receives the CIB that the node had before
 */
record CibFileAdopter(CibCheckpointFiles checkpoints, CibStore store, Path aside, Logger log) {

  StoredCib obey(StoredCib stored) throws RoleException {
    try {
      Optional<StoredCib> wanted = wanted(stored);
      if (wanted.isPresent()) {
        change(stored, wanted.get());
      }
      return wanted.orElse(stored);
    } catch (IOException e) {
      throw new RoleException(
          "a change of " + checkpoints.file() + " can't be followed: " + e + "; check the disk", e);
    }
  }

  private Optional<StoredCib> wanted(StoredCib stored) throws IOException, RoleException {
    return switch (checkpoints.look()) {
      case UNCHANGED -> Optional.empty();
      case NO_FOLDER ->
          checkpoints.hasRecord() ? ignored("is gone with its folder") : Optional.empty();
      case SIGNED -> ignored("has Pacemaker's signature cib.xml.sig beside it");
      case UNRECORDED -> unrecorded(stored);
      case REPLACED -> replacement(stored, read());
      case DELETED -> Optional.of(StoredCib.NOTHING);
    };
  }

  /**
   * Handles a cib.xml without a recorded digest, as an earlier release leaves it. Nothing shows
   * whether somebody replaced such a file, and it can be outdated or truncated.
   */
  private Optional<StoredCib> unrecorded(StoredCib stored) throws IOException, RoleException {
    if (stored.equals(StoredCib.NOTHING)) {
      return replacement(stored, read());
    }
    try {
      Cib found = read();
      return found.equals(stored.cib()) || isNewer(found, stored)
          ? replacement(stored, found)
          : ignored("may be an old copy");
    } catch (RoleException invalid) {
      return ignored("is no valid CIB");
    }
  }

  /**
   * Returns the CIB to store after somebody has replaced cib.xml. An old file must not overrule the
   * CIBs of other nodes. So a file that is not newer than the stored CIB gets the lowest term,
   * which loses when the nodes meet.
   */
  private static Optional<StoredCib> replacement(StoredCib stored, Cib found) {
    Epoch term = isNewer(found, stored) ? stored.term() : StoredCib.BEFORE_ALL;
    Optional<Lineage> lineage =
        stored
            .lineage()
            .filter(_ -> isNewer(found, stored))
            .map(known -> known.changed(LinePosition.of(term, found)));
    return found.equals(stored.cib())
        ? Optional.empty()
        : Optional.of(new StoredCib(found, term, stored.seen(), lineage));
  }

  private static boolean isNewer(Cib found, StoredCib stored) {
    return found.version().compareTo(stored.cib().version()) > 0;
  }

  private Optional<StoredCib> ignored(String why) {
    log.warning(checkpoints.file() + " " + why + "; the node starts with its own CIB");
    return Optional.empty();
  }

  private Cib read() throws IOException, RoleException {
    try (InputStream in = Files.newInputStream(checkpoints.file())) {
      Element document = Xml.parse(in, XmlLimits.MESSAGE);
      Cib cib = Cib.of(document).withoutStatus();
      Optional<Finding> error =
          CibSchemas.shared().judge(cib.root()).stream().filter(Finding::isError).findFirst();
      if (error.isPresent()) {
        throw invalid(error.get().toString());
      }
      return cib;
    } catch (XmlException | CibException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  private RoleException invalid(String why) {
    return RoleException.misconfigured(
        lenientFormat(
            "%s was replaced by a file that is no valid CIB: %s; correct it (systole verify), or"
                + " delete it to start without a configuration",
            checkpoints.file(), why));
  }

  private void change(StoredCib before, StoredCib wanted) throws IOException {
    PrivateFiles.replace(aside, Xml.writeIndented(before.cib().root()));
    if (store.save(wanted) instanceof SaveResult.Failed failed) {
      throw new IOException(failed.reason());
    }
    checkpoints.accept();
    log.warning(
        lenientFormat(
            "%s was %s while the node was stopped; version %s is kept as %s. A node with a newer"
                + " CIB overrules this, so do the same on all nodes",
            checkpoints.file(),
            wanted.equals(StoredCib.NOTHING)
                ? "deleted"
                : "replaced by version " + wanted.cib().version(),
            before.cib().version(),
            aside));
  }
}

package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.LoadResult;
import io.systole.cib.store.SaveResult;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.node.disk.FirstStartCib;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** Finds the CIB with which a replica starts. */
final class InitialCib {
  private InitialCib() {}

  /**
   * Gives access to the files in Pacemaker's folder, such as cib.xml, that the tool pcs reads. A
   * machine has only one such folder, so the result is empty if several nodes run on it.
   */
  static Optional<CibCheckpointFiles> checkpoints(RoleContext context) {
    return context.configuration().isOnlyNode()
        ? Optional.of(
            new CibCheckpointFiles(
                CibCheckpointFiles.FOLDER, folder(context).resolve("copy.digests")))
        : Optional.empty();
  }

  static StoredCib of(RoleContext context, CibStore store, CibHistory history)
      throws RoleException {
    StoredCib stored = load(context, store).orElseGet(() -> restored(context, history));
    Optional<CibCheckpointFiles> checkpoints = checkpoints(context);
    if (checkpoints.isEmpty()) {
      return stored;
    }
    String time = Instant.ofEpochMilli(context.platform().nowMillis()).toString();
    Path aside = folder(context).resolve("before-" + time + ".xml");
    StoredCib wanted =
        new CibFileAdopter(checkpoints.get(), store, aside, context.log()).obey(stored);
    if (!wanted.equals(stored)) {
      history.add(
          new CibHistory.Source("cib.xml", context.node().value(), Optional.empty()),
          stored.cib(),
          wanted.cib());
    }
    return ofNewCluster(folder(context), checkpoints.get(), store, wanted);
  }

  static StoredCib ofNewCluster(
      Path folder, CibCheckpointFiles copies, CibStore store, StoredCib found)
      throws RoleException {
    if (!FirstStartCib.isRequested(folder)) {
      return found;
    }
    try {
      StoredCib first = found;
      if (found.equals(StoredCib.NOTHING) && copies.look() != CibCheckpointFiles.Finding.SIGNED) {
        first = new StoredCib(FirstStartCib.cib(), StoredCib.BEFORE_ALL, StoredCib.BEFORE_ALL);
        if (store.save(first) instanceof SaveResult.Failed failed) {
          throw new RoleException(failed.reason() + "; " + failed.remedy());
        }
      }
      FirstStartCib.withdraw(folder);
      return first;
    } catch (IOException e) {
      throw new RoleException("the first CIB can't be stored: " + e + "; check the disk", e);
    }
  }

  static Path folder(RoleContext context) {
    return context.configuration().state().resolve("cib");
  }

  /**
   * Used when no stored CIB is readable: takes the newest configuration from the node's archive of
   * past configurations. The result has the lowest term, so another node's CIB overrules it.
   */
  private static StoredCib restored(RoleContext context, CibHistory history) {
    Optional<Cib> last = history.newest();
    last.ifPresent(cib ->
        context
            .log()
            .severe(
                "no stored CIB can be read; the node begins with version "
                    + cib.version()
                    + " of its history"));
    return last.map(cib -> new StoredCib(cib, StoredCib.BEFORE_ALL, StoredCib.BEFORE_ALL))
        .orElse(StoredCib.NOTHING);
  }

  private static Optional<StoredCib> load(RoleContext context, CibStore store)
      throws RoleException {
    return switch (store.load()) {
      case LoadResult.Failed failed ->
          throw new RoleException(failed.reason() + "; " + failed.remedy());
      case LoadResult.Loaded loaded -> {
        for (LoadResult.Damage damage : loaded.damaged()) {
          context
              .log()
              .severe(
                  "a stored CIB is damaged and is kept aside as "
                      + damage.keptAs()
                      + ": "
                      + damage.reason()
                      + "; an older one is used, and the other nodes' where theirs is newer");
        }
        yield loaded.stored();
      }
    };
  }
}

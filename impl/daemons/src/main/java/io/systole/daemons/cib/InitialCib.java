package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.StoredCib;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.LoadResult;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import java.util.Optional;

/** Finds the CIB with which a replica starts. */
final class InitialCib {
  private InitialCib() {}

  static StoredCib of(RoleContext context, CibStore store, CibHistory history)
      throws RoleException {
    return load(context, store).orElseGet(() -> restored(context, history));
  }

  /**
   * A node that has had a configuration is no new cluster. The term is lost, so any CIB of another
   * node wins.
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

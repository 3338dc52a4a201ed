package io.systole.admin.store;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import java.util.Optional;

/**
 * The condition of the store, and which applications and leases use it.
 *
 * @param usage empty for a caller whom access control lists restrict
 */
public record StoreReport(StoreStatus status, Optional<StoreUsage> usage) {
  public static StoreReport of(Session session) throws AdminException {
    StoreStatus status = new StoreAdministration(session).status();
    try {
      return new StoreReport(status, Optional.of(StoreUsage.of(session.cluster())));
    } catch (AdminException e) {
      if (e.kind() != Kind.NOT_ALLOWED) {
        throw e;
      }
      return new StoreReport(status, Optional.empty());
    }
  }
}

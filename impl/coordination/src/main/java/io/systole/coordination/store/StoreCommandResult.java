package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.TxnResponse;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.LogEntry;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of a command. A failed command leaves the store unchanged.
 *
 * @param answer the response if the command is a transaction, and otherwise an empty response
 */
public record StoreCommandResult(Store store, TxnResponse answer, Optional<StoreError> error) {
  private static final long SHORTEST_LEASE_SECONDS = 2;
  private static final long LONGEST_LEASE_SECONDS = 9_000_000_000L;

  public static StoreCommandResult of(Store store, StoreCommand command, LogEntry entry) {
    try {
      StoreCommandResult applied = run(store, command, entry.getIndex());
      StoreError.FULL.when(
          !store.room().applications().areConfigured()
              && applied.store.bytes() > Math.max(store.bytes(), entry.getMaxBytes()));
      return applied;
    } catch (StoreException e) {
      return new StoreCommandResult(
          store, TxnResponse.getDefaultInstance(), Optional.of(e.error()));
    }
  }

  private static StoreCommandResult run(Store store, StoreCommand command, long index)
      throws StoreException {
    return switch (command.getKindCase()) {
      case TXN -> {
        Transaction transaction = new Transaction(store, command.getUser());
        TxnResponse answer = transaction.run(command.getTxn());
        StoreError.FULL.when(!transaction.fits(command.getSocket()));
        yield new StoreCommandResult(transaction.end(), answer, Optional.empty());
      }
      case GRANT -> to(grant(store, command, index));
      case RENEW ->
          to(
              store
                  .lease(command.getRenew(), command.getUser())
                  .map(lease ->
                      store.with(
                          lease.toBuilder().setStamp(index).setNode(command.getNode()).build()))
                  .orElse(store));
      case REVOKE ->
          to(
              end(
                  store,
                  store
                      .lease(command.getRevoke(), command.getUser())
                      .orElseThrow(() -> new StoreException(StoreError.NO_LEASE))));
      // Expire the lease only if it equals the copy in the command. A renewed lease differs.
      case EXPIRE ->
          to(
              store
                  .lease(command.getExpire().getId(), "")
                  .filter(command.getExpire()::equals)
                  .map(lease -> end(store, lease))
                  .orElse(store));
      case COMPACT -> to(compact(store, command.getCompact(), command.getPrefix()));
      case FORGET ->
          to(
              HistoryRetention.compact(
                  store,
                  store.history().starts().from(Math.min(command.getForget(), store.revision()))));
      case CONFIGURE -> to(store.with(command.getConfigure()));
      case KIND_NOT_SET -> to(store);
    };
  }

  public static StoreCommandResult to(Store store) {
    return new StoreCommandResult(store, TxnResponse.getDefaultInstance(), Optional.empty());
  }

  private static Store grant(Store store, StoreCommand command, long index) throws StoreException {
    GrantRequest request = command.getGrant();
    StoreError.LEASE_TOO_LONG.when(request.getTTL() > LONGEST_LEASE_SECONDS);
    StoreError.LEASE_EXISTS.when(store.leases().containsKey(request.getID()));
    Store next =
        store.with(
            LeaseRecord.newBuilder()
                .setId(request.getID())
                .setSeconds(Math.max(SHORTEST_LEASE_SECONDS, request.getTTL()))
                .setNode(command.getNode())
                .setUser(command.getUser())
                .setStamp(index)
                .build());
    StoreError.FULL.when(
        next.room().applications().areConfigured()
            && !next.room().admitsLeases(command.getUser(), command.getSocket()));
    return next;
  }

  private static Store compact(Store store, long revision, ByteString prefix)
      throws StoreException {
    OldestKeptRevisions starts = store.history().starts();
    OldestKeptRevisions next =
        prefix.isEmpty() ? starts.from(revision) : starts.from(revision, prefix);
    StoreError.COMPACTED.when(next.equals(starts));
    StoreError.FUTURE.when(revision > store.revision());
    return HistoryRetention.compact(store, next);
  }

  private static Store end(Store store, LeaseRecord lease) {
    Transaction transaction = new Transaction(store, "");
    store
        .keysOf(lease.getId())
        .forEach(key -> transaction.remove(Objects.requireNonNull(store.keys().get(key))));
    return transaction.end().without(lease);
  }
}

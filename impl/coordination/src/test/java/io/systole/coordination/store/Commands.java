package io.systole.coordination.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.StoreWire.Application;
import io.systole.coordination.wire.StoreWire.LogEntry;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.coordination.wire.StoreWire.StoreLimits;
import java.util.List;
import java.util.Optional;

/** Commands for tests, and a store that takes them one per entry. */
public final class Commands {
  private Store store = Store.EMPTY;
  private long index;

  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  public static KeyRange below(String prefix) {
    return KeyRange.prefix(bytes(prefix));
  }

  public static StoreCommand.Builder put(String key, int size) {
    return put(key, size, 0);
  }

  public static StoreCommand.Builder put(String key, int size, long lease) {
    return only(
        RequestOp.newBuilder()
            .setRequestPut(
                PutRequest.newBuilder()
                    .setKey(bytes(key))
                    .setValue(ByteString.copyFrom(new byte[size]))
                    .setLease(lease)));
  }

  public static StoreCommand.Builder delete(String prefix) {
    return only(
        RequestOp.newBuilder()
            .setRequestDeleteRange(
                DeleteRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(below(prefix).end())));
  }

  public static StoreCommand.Builder grant(long id, long seconds) {
    return StoreCommand.newBuilder().setGrant(GrantRequest.newBuilder().setID(id).setTTL(seconds));
  }

  public static StoreCommand.Builder limit(long maxBytes, Application... applications) {
    return StoreCommand.newBuilder()
        .setConfigure(
            StoreLimits.newBuilder()
                .setMaxBytes(maxBytes)
                .addAllApplications(List.of(applications)));
  }

  public static Application application(String prefix, long maxBytes) {
    return Application.newBuilder().setPrefix(bytes(prefix)).setMaxBytes(maxBytes).build();
  }

  public Store store() {
    return store;
  }

  public Optional<StoreError> attempt(StoreCommand.Builder command) {
    StoreCommandResult applied =
        StoreCommandResult.of(
            store,
            command.build(),
            LogEntry.newBuilder().setIndex(++index).setMaxBytes(16 << 20).build());
    store = applied.store();
    return applied.error();
  }

  /** Runs commands that must succeed. */
  @CanIgnoreReturnValue
  public Commands run(StoreCommand.Builder... commands) {
    for (StoreCommand.Builder command : commands) {
      assertEquals(Optional.empty(), attempt(command));
    }
    return this;
  }

  private static StoreCommand.Builder only(RequestOp.Builder operation) {
    return StoreCommand.newBuilder().setTxn(TxnRequest.newBuilder().addSuccess(operation));
  }
}

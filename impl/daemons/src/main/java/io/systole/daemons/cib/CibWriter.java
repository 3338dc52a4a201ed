package io.systole.daemons.cib;

import io.systole.cib.lineage.StoredCib;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.SaveResult;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.protocol.cib.CibEvent;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes CIBs to disk in order, on a separate thread. */
final class CibWriter implements AutoCloseable {

  private final RoleContext context;
  private final CibStore store;
  private final Platform.Worker thread;
  private final Optional<CibXmlFileWriter> copies;
  private final SetAsideConfigurations aside;
  private final SchemaPreloader warmUp;

  /** Whether the last write failed, to log a lasting failure once. Only the loop uses it. */
  private boolean failing;

  CibWriter(
      RoleContext context, CibStore store, Optional<CibXmlFileWriter> copies, Runnable asideChanged)
      throws RoleException {
    this.copies = copies;
    this.context = context;
    this.store = store;
    this.thread = context.platform().worker("cib-store");
    this.aside = new SetAsideConfigurations(context, store.aside(), thread, asideChanged);
    this.warmUp = new SchemaPreloader(context.platform()::warmUp);
  }

  SetAsideConfigurations aside() {
    return aside;
  }

  void write(StoredCib stored, Consumer<CibEvent> ended) {
    thread.execute(() -> {
      SaveResult result = aside.save().orElseGet(() -> store.save(stored));
      context.loop().post("end of storing", () -> ended.accept(event(stored, result)));
    });
  }

  /** Lets pending writes finish, and accepts no further write. */
  @Override
  public void close() {
    thread.close();
    copies.ifPresent(CibXmlFileWriter::close);
  }

  private CibEvent event(StoredCib stored, SaveResult result) {
    return switch (result) {
      case SaveResult.Saved saved -> {
        saved.warning().ifPresent(warning -> context.log().warning(warning));
        if (failing) {
          context.log().info("the CIB can be stored again");
        }
        failing = false;
        copies.ifPresent(keeper -> keeper.stored(stored.cib()));
        warmUp.stored(stored.cib());
        yield new CibEvent.Stored(stored);
      }
      case SaveResult.Failed failed -> {
        if (!failing) {
          context.log().severe(failed.reason() + "; " + failed.remedy());
        }
        failing = true;
        yield new CibEvent.StoringFailed(failed.reason());
      }
    };
  }
}

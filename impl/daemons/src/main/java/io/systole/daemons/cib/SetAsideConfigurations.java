package io.systole.daemons.cib;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.store.SaveResult;
import io.systole.cib.store.SetAsideCibStore;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.Optional;

/**
 * The configurations that this replica has set aside (docs/adr/0055). Their files are used only on
 * the thread that stores the CIB. All other methods are for the loop of the CIB manager.
 */
final class SetAsideConfigurations {

  private final RoleContext context;
  private final SetAsideCibStore store;
  private final Platform.Worker thread;
  private final Runnable changed;
  private ImmutableList<String> names;

  SetAsideConfigurations(
      RoleContext context, SetAsideCibStore store, Platform.Worker thread, Runnable changed)
      throws RoleException {
    this.context = context;
    this.store = store;
    this.thread = thread;
    this.changed = changed;
    try {
      this.names = store.names();
    } catch (IOException e) {
      throw new RoleException("the folder of the CIB can't be read: " + e + "; check its disk", e);
    }
  }

  /** The files of the set-aside configurations that no administrator has dismissed yet. */
  ImmutableList<String> names() {
    return names;
  }

  void add(Cib cib) {
    context
        .log()
        .severe(
            "two parts of the cluster have changed the configuration, and this node's has lost."
                + " It is kept as "
                + path(SetAsideCibStore.name(cib))
                + "; 'systole cib aside' shows the difference");
    thread.execute(() -> store.add(cib));
  }

  /** Saves the set-aside CIBs, or returns the failure. Call before replacing the stored CIB. */
  Optional<SaveResult> save() {
    try {
      if (store.save()) {
        publish(store.names());
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          new SaveResult.Failed(
              "the configuration that has lost can't be set aside: " + e,
              "free space in the folder of the CIB; that configuration is still stored"));
    }
  }

  void requested(IpcRequest request) {
    Element body = request.body();
    thread.execute(() -> {
      try {
        Element answer = body.is("aside") ? first() : dismiss(body.attribute("name", ""));
        // List the files after every request: an administrator may have deleted one by hand.
        publish(store.names());
        request.reply(answer);
      } catch (IOException e) {
        request.fail(
            new IpcError("cant-store", e.toString(), "check " + InitialCib.folder(context)));
      }
    });
  }

  private Element first() throws IOException {
    ImmutableList<String> all = store.names();
    Element answer = Element.builder("set-aside").attribute("count", all.size()).build();
    return all.isEmpty()
        ? answer
        : answer.with("file", path(all.getFirst())).plus(store.read(all.getFirst()));
  }

  private Element dismiss(String name) throws IOException {
    return Element.builder("dismissed")
        .attribute("file", store.dismiss(name).map(this::path))
        .build();
  }

  private String path(String name) {
    return InitialCib.folder(context).resolve(name).toString();
  }

  private void publish(ImmutableList<String> found) {
    context
        .loop()
        .post(
            "configurations set aside",
            () -> {
              names = found;
              changed.run();
            });
  }
}

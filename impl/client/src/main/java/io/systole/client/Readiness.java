package io.systole.client;

import io.systole.ipc.IpcException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** A service's report that it is ready on a node, for whoever has started it. */
public record Readiness(Coordinator store, String node, String service) {
  /** Withdraws the report. To be called before the service is started. */
  public void reset(Duration timeout) throws IpcException {
    boolean _ =
        store.retrying(
            timeout,
            () -> {
              store.delete(key());
              return true;
            });
  }

  public void report(Duration timeout) throws IpcException {
    boolean _ = store.retrying(timeout, () -> store.putIf(key(), "ready", 0));
  }

  public void await(Duration timeout) throws IpcException, TimeoutException {
    Coordinator.Entries _ =
        store.await(
            key(), now -> now.all().stream().anyMatch(entry -> entry.key().equals(key())), timeout);
  }

  private String key() {
    return "/systole/ready/" + node + "/" + service;
  }
}

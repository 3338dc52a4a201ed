package io.systole.client;

import io.systole.ipc.IpcException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/**
 * Lets a service report that it is ready on a node, and lets another program wait for that report.
 *
 * @param boot the id of the node's current boot, as in {@code /proc/sys/kernel/random/boot_id}.
 *     {@code await} ignores reports of other boots. A shortened id matches the full id
 */
public record Readiness(Coordinator store, String node, String service, String boot) {
  /** Creates an instance that ignores reboots: a service reported as ready stays so until reset. */
  public Readiness(Coordinator store, String node, String service) {
    this(store, node, service, "");
  }

  /** Deletes the service's "ready" mark, so that {@code await} blocks. Call it before a start. */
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
    boolean _ =
        store.retrying(
            timeout,
            () -> {
              store.put(key(), value());
              return true;
            });
  }

  public void await(Duration timeout) throws IpcException, TimeoutException {
    Coordinator.Entries _ =
        store.await(key(), now -> now.all().stream().anyMatch(this::counts), timeout);
  }

  private boolean counts(Coordinator.Entry report) {
    return report.key().equals(key())
        && (report.value().startsWith(value()) || value().startsWith(report.value()));
  }

  private String value() {
    return ("ready " + boot).strip();
  }

  private String key() {
    return "/systole/ready/" + node + "/" + service;
  }
}

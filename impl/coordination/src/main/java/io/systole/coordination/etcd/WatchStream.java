package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.StoreCalls;
import io.systole.coordination.store.KeyRange;
import io.systole.coordination.store.Revisions;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.WatchCreate;
import io.systole.coordination.wire.EtcdWire.WatchRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import io.systole.coordination.wire.StoreWire.Revision;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The watches of one call. They follow the store's history as fast as their client reads. */
final class WatchStream implements Conversation {
  private static final int MAX_WATCHES = 4096;
  private static final long NO_WATCH = -1;
  private static final Duration PROGRESS = Duration.ofMinutes(10);

  private final StoreCalls calls;
  private final Responses out;
  private final Map<Long, Watch> watches = new LinkedHashMap<>();
  private final Runnable stop;
  private long nextId;
  private Duration progressAt;

  /** A watch that has sent all before the revision {@code next}. */
  private record Watch(WatchCreate request, KeyRange keys, long next) {
    Stream<KeyEvent> events(Revision revision) {
      return revision.getEventsList().stream()
          .filter(event ->
              keys.contains(event.getKv().getKey())
                  && !request
                      .getFiltersList()
                      .contains(
                          event.getType() == KeyEvent.Type.PUT
                              ? WatchCreate.Filter.NOPUT
                              : WatchCreate.Filter.NODELETE))
          .map(event -> request.getPrevKv() ? event : event.toBuilder().clearPrevKv().build());
    }
  }

  WatchStream(StoreCalls calls, Responses out) {
    this.calls = calls;
    this.out = out;
    this.progressAt = calls.server().now();
    this.stop = calls.server().observe(this::advance);
  }

  @Override
  public void request(Message request) {
    var _ =
        calls
            .server()
            .read(true)
            .thenRun(() -> handle((WatchRequest) request))
            .whenComplete((_, failure) -> {
              if (failure != null) {
                out.end(Optional.of(StoreCalls.error(failure)));
              }
            });
  }

  @Override
  public void cancel() {
    stop.run();
  }

  private void handle(WatchRequest request) {
    switch (request.getKindCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest());
      case CANCEL_REQUEST -> {
        long id = request.getCancelRequest().getWatchId();
        if (watches.remove(id) != null) {
          out.send(response(id).setCanceled(true).build());
        }
      }
      case PROGRESS_REQUEST -> {
        if (watches.values().stream().allMatch(this::isUpToDate)) {
          out.send(response(NO_WATCH).build());
        }
      }
      case KIND_NOT_SET -> out.end(Optional.of(StoreError.MALFORMED));
    }
  }

  private void create(WatchCreate request) {
    KeyRange keys = new KeyRange(request.getKey(), request.getRangeEnd());
    while (watches.containsKey(nextId)) {
      nextId++;
    }
    long id = request.getWatchId() == 0 ? nextId++ : request.getWatchId();
    Optional<String> refusal = refusal(id, keys);
    if (refusal.isPresent()) {
      out.send(
          response(NO_WATCH)
              .setCreated(true)
              .setCanceled(true)
              .setCancelReason(refusal.get())
              .build());
      return;
    }
    out.send(response(id).setCreated(true).build());
    watches.put(
        id,
        new Watch(
            request,
            keys,
            request.getStartRevision() > 0 ? request.getStartRevision() : store().revision() + 1));
    advance(id);
  }

  private Optional<String> refusal(long id, KeyRange keys) {
    if (!keys.isBelow(calls.prefix())) {
      return Optional.of(EtcdApi.text(StoreError.DENIED));
    }
    if (watches.size() >= MAX_WATCHES || watches.containsKey(id)) {
      return Optional.of("the id is in use, or the stream has " + MAX_WATCHES + " watches");
    }
    return keys.isEmpty() ? Optional.of("mvcc: watcher range is empty") : Optional.empty();
  }

  private void advance() {
    List.copyOf(watches.keySet()).forEach(this::advance);
    if (calls.server().now().minus(progressAt).compareTo(PROGRESS) >= 0 && out.hasRoom()) {
      progressAt = calls.server().now();
      watches.forEach((id, watch) -> {
        if (watch.request().getProgressNotify() && isUpToDate(watch)) {
          out.send(response(id).build());
        }
      });
    }
  }

  private void advance(long id) {
    Watch watch = Objects.requireNonNull(watches.get(id));
    if (isUpToDate(watch) || !out.hasRoom()) {
      return;
    }
    Revisions history = store().history();
    if (watch.next() < history.compacted()) {
      watches.remove(id);
      out.send(response(id).setCanceled(true).setCompactRevision(history.compacted()).build());
      return;
    }
    List<KeyEvent> events =
        history.kept().tailMap(watch.next()).values().stream().flatMap(watch::events).toList();
    watches.put(id, new Watch(watch.request(), watch.keys(), store().revision() + 1));
    if (!events.isEmpty()) {
      out.send(response(id).addAllEvents(events).build());
    }
  }

  private boolean isUpToDate(Watch watch) {
    return watch.next() > store().revision();
  }

  private Store store() {
    return calls.server().committed();
  }

  private WatchResponse.Builder response(long id) {
    return WatchResponse.newBuilder().setHeader(calls.header(store())).setWatchId(id);
  }
}

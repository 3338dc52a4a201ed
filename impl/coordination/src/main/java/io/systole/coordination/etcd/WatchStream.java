package io.systole.coordination.etcd;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.store.KeyRange;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.WatchCreate;
import io.systole.coordination.wire.EtcdWire.WatchRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The watches of one call. A watch that is up to date gets its changes from the {@link WatchHub}. A
 * lagging watch reads them from the store's history, as fast as the client reads.
 */
final class WatchStream implements CallHandler {
  private static final int MAX_WATCHES = 65_536;
  private static final long NO_WATCH = -1;

  /** The bytes that a watch takes from the port's memory budget, besides its request's size. */
  private static final int WATCH_BYTES = 512;

  /** Events are added to a response up to this size. The next revision starts a new one. */
  private static final int RESPONSE_BYTES = 1 << 20;

  private final StoreApiForClient calls;
  private final WatchHub hub;
  private final ResponseSender out;
  private final Map<Long, Watch> watches = new LinkedHashMap<>();
  private final LinkedHashSet<Watch> lagging = new LinkedHashSet<>();
  private CompletableFuture<?> handled;
  private long nextId;
  private boolean progressWanted;
  private boolean cancelled;

  WatchStream(StoreApiForClient calls, WatchHub hub, ResponseSender out) {
    this.calls = calls;
    this.hub = hub;
    this.out = out;
    // First read the store, to learn the current revision at which new watches begin.
    this.handled = calls.server().read(false);
  }

  @Override
  public void request(Message request) {
    handled = handled.thenRun(() -> handle((WatchRequest) request));
    out.endOnFailure(handled);
  }

  @Override
  public void cancel() {
    cancelled = true;
    watches.values().forEach(hub::remove);
    watches.clear();
    lagging.clear();
  }

  private void handle(WatchRequest request) {
    if (cancelled) {
      return;
    }
    Store store = hub.advance();
    switch (request.getKindCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest(), store);
      case CANCEL_REQUEST -> {
        Watch watch = watches.get(request.getCancelRequest().getWatchId());
        if (watch != null) {
          watch.end(0);
        }
      }
      case PROGRESS_REQUEST -> progressWanted = true;
      case KIND_NOT_SET -> out.end(CallStatus.of(StoreError.MALFORMED));
    }
    catchUp();
  }

  private void create(WatchCreate request, Store store) {
    // As in etcd, an empty key stands for the smallest key.
    ByteString from =
        request.getKey().isEmpty() ? ByteString.copyFrom(new byte[1]) : request.getKey();
    KeyRange keys = new KeyRange(from, request.getRangeEnd());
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
    Watch watch = new Watch(id, request, keys);
    watch.next = request.getStartRevision() > 0 ? request.getStartRevision() : store.revision() + 1;
    watches.put(id, watch);
    out.charge(watch.charge());
    if (watch.next > store.revision()) {
      hub.add(watch);
    } else {
      lagging.add(watch);
    }
  }

  private Optional<String> refusal(long id, KeyRange keys) {
    if (!keys.isBelow(calls.prefix())) {
      return Optional.of(CallStatus.of(StoreError.DENIED).text());
    }
    if (watches.size() >= MAX_WATCHES || watches.containsKey(id)) {
      return Optional.of("the id is in use, or the stream has " + MAX_WATCHES + " watches");
    }
    return keys.isEmpty() ? Optional.of("mvcc: watcher range is empty") : Optional.empty();
  }

  /**
   * Lets the lagging watches catch up. Then, if the client has asked for the progress, confirms
   * that every watch has sent all changes up to the current revision.
   */
  private void catchUp() {
    Store store = hub.advance();
    while (!lagging.isEmpty() && out.hasRoom()) {
      lagging.removeFirst().catchUp(store);
    }
    if (!lagging.isEmpty()) {
      resumeLater();
    } else if (progressWanted && !cancelled) {
      progressWanted = false;
      // After a reconnect, the client resumes all watches from the revision that is reported here.
      // So do not report it while a watch waits for a future revision: that watch would start
      // early.
      if (watches.values().stream().allMatch(Watch::hasBegun)) {
        out.send(response(NO_WATCH).build());
      }
    }
  }

  private void resumeLater() {
    hub.whenRoom(out, this::catchUp);
  }

  private WatchResponse.Builder response(long id) {
    return WatchResponse.newBuilder()
        .setHeader(calls.header(calls.server().committed()))
        .setWatchId(id);
  }

  private final class Watch implements WatchHub.Watcher {
    private final long id;
    private final WatchCreate request;
    private final KeyRange keys;

    /** The revision at which this watch continues. It has sent all earlier changes. */
    private long next;

    private boolean idle = true;

    Watch(long id, WatchCreate request, KeyRange keys) {
      this.id = id;
      this.request = request;
      this.keys = keys;
    }

    @Override
    public KeyRange keys() {
      return keys;
    }

    @Override
    public void changed(List<KeyEvent> events) {
      if (!send(events.stream())) {
        missed(next);
      }
    }

    @Override
    public void missed(long from) {
      next = Math.max(next, from);
      hub.remove(this);
      lagging.add(this);
      resumeLater();
    }

    @Override
    public void progress() {
      if (request.getProgressNotify() && idle && hasBegun() && out.hasRoom()) {
        out.send(response(id).build());
      }
      idle = true;
    }

    boolean hasBegun() {
      return request.getStartRevision() <= calls.server().committed().revision() + 1;
    }

    long charge() {
      return (long) WATCH_BYTES + request.getSerializedSize();
    }

    void catchUp(Store store) {
      if (next < store.compacted(keys)) {
        end(store.compacted(keys));
      } else if (send(
          WatchHub.events(store, next).filter(event -> keys.contains(event.getKv().getKey())))) {
        hub.add(this);
      } else {
        lagging.add(this);
      }
    }

    /**
     * Ends the watch.
     *
     * @param compacted the oldest revision left if compaction dropped unsent events; otherwise 0
     */
    void end(long compacted) {
      watches.remove(id);
      lagging.remove(this);
      hub.remove(this);
      out.charge(-charge());
      out.send(response(id).setCanceled(true).setCompactRevision(compacted).build());
    }

    /** Sends events until the client falls behind. Returns whether all events were sent. */
    private boolean send(Stream<KeyEvent> events) {
      PeekingIterator<KeyEvent> rest =
          Iterators.peekingIterator(Iterators.filter(events.iterator(), this::wants));
      while (rest.hasNext()) {
        next = rest.peek().getKv().getModRevision();
        if (!out.hasRoom()) {
          return false;
        }
        idle = false;
        sendResponse(rest);
      }
      return true;
    }

    private void sendResponse(PeekingIterator<KeyEvent> rest) {
      WatchResponse.Builder response = response(id);
      long bytes = 0;
      long revision = next;
      while (rest.hasNext()
          && (bytes < RESPONSE_BYTES || rest.peek().getKv().getModRevision() == revision)) {
        if (bytes >= RESPONSE_BYTES && request.getFragment()) {
          out.send(response.setFragment(true).build());
          response = response(id);
          bytes = 0;
        }
        KeyEvent whole = rest.next();
        KeyEvent event = request.getPrevKv() ? whole : whole.toBuilder().clearPrevKv().build();
        revision = event.getKv().getModRevision();
        bytes += event.getSerializedSize();
        response.addEvents(event);
      }
      if (rest.hasNext()) {
        response.getHeaderBuilder().setRevision(revision);
      }
      next = revision + 1;
      out.send(response.build());
    }

    private boolean wants(KeyEvent event) {
      boolean put = event.getType() == KeyEvent.Type.PUT;
      return event.getKv().getModRevision() >= request.getStartRevision()
          && !request
              .getFiltersList()
              .contains(put ? WatchCreate.Filter.NOPUT : WatchCreate.Filter.NODELETE);
    }
  }
}

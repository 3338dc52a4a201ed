package io.systole.daemons.controller;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationDurationSection;
import io.systole.cib.history.OperationDurationSection.CallKind;
import io.systole.cib.history.OperationDurationSection.Use;
import io.systole.cib.resources.GuestConnections;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.node.ExpectedFenceDevices;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the operations and fencings that this node runs. It stores their durations in the
 * status, and also which fence devices the node has used. It writes only after a moment without new
 * results, and only if a value has changed or a resource was deleted.
 */
final class OperationDurationRecorder implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(3);

  /** The most running operations and fencings that are timed. The oldest is dropped first. */
  private static final int MAX_OPEN = 4096;

  /** A stored duration is updated only if it changes by more than this and by over 10 %. */
  private static final long LEAST_CHANGE_MILLIS = 50;

  private final RoleContext context;
  private final CibClient manager;

  /** The running operations by transition key, and the running fencings by target node. */
  private final Map<Object, Begun> open = new LinkedHashMap<>();

  private final Map<CallKind, Long> measured = new HashMap<>();
  private final Map<String, Use> devices = new HashMap<>();

  /** Deleted resources whose durations must be erased before a new resource reuses the id. */
  private final Set<String> deleted = new HashSet<>();

  private Optional<Fenced> fenced = Optional.empty();
  private Optional<EventLoop.Timer> write = Optional.empty();
  private Cib cib = Cib.empty();

  /** Whether the last write of the durations was refused. The next CIB change causes a retry. */
  private boolean refused;

  /** The time of the CIB's last change, for evaluating its rules. */
  private long cibSeconds;

  private record Begun(CallKind task, Duration at) {}

  private record Fenced(NodeName target, Duration took) {}

  OperationDurationRecorder(RoleContext context, CibClient manager) {
    this.context = context;
    this.manager = manager;
  }

  void performed(ControllerEffect effect) {
    switch (effect) {
      case ControllerEffect.Execute order ->
          begin(order.key(), CallKind.of(order.operation()), Duration.ZERO);
      case ControllerEffect.Fence fence when !fence.action().equals("on") -> {
        // If an early fencing of this node is already running, keep its start time.
        if (!open.containsKey(fence.target())) {
          begin(fence.target(), CallKind.FENCING, fence.delay());
        }
      }
      case ControllerEffect.FenceEarly early -> performed(early.fence());
      default -> {}
    }
  }

  void received(ControllerEvent event) {
    switch (event) {
      case ControllerEvent.CibChanged changed -> {
        Optional<Element> resources = cib.configuration().child("resources");
        cib = changed.cib();
        cibSeconds = changed.nowSeconds();
        boolean reconfigured = !resources.equals(cib.configuration().child("resources"));
        if (reconfigured) {
          forgetDeleted();
        }
        if (refused || reconfigured) {
          refused = false;
          postpone();
        }
      }
      case ControllerEvent.Executed executed -> executed(executed.key(), executed.rc());
      case ControllerEvent.FenceEnded ended ->
          end(ended.target())
              .filter(_ -> ended.succeeded())
              .ifPresent(begun -> fenced = Optional.of(new Fenced(ended.target(), since(begun))));
      // An administrator has confirmed the fencing by hand, so there is no device to time.
      case ControllerEvent.ConfirmedOff(NodeName target) -> open.remove(target);
      case ControllerEvent.Disconnected _ -> open.clear();
      default -> {}
    }
  }

  void fenced(Element result) {
    Long seconds = Longs.tryParse(result.attribute("finished", ""));
    if (seconds != null) {
      used(result.attribute("devices", ""), new Use(seconds, true));
      used(result.attribute("failed-devices", ""), new Use(seconds, false));
    }
  }

  @Override
  public void close() {
    write.ifPresent(EventLoop.Timer::cancel);
  }

  /** Starts to time an operation or fencing. Skips monitors, whose times are in the history. */
  private void begin(Object key, CallKind task, Duration delay) {
    if (Task.of(task.action()) != Task.MONITOR) {
      open.put(key, new Begun(task, context.platform().elapsed().plus(delay)));
    }
    if (open.size() > MAX_OPEN) {
      open.remove(Iterables.get(open.keySet(), 0));
    }
  }

  private void used(String ids, Use use) {
    for (String id : Splitter.on(' ').omitEmptyStrings().split(ids)) {
      devices.put(id, use);
      postpone();
    }
  }

  private void executed(TransitionKey key, int rc) {
    end(key)
        .filter(_ -> rc == key.targetRc())
        .ifPresent(begun -> measured.put(begun.task(), since(begun).toMillis()));
  }

  private Optional<Begun> end(Object key) {
    Optional<Begun> begun = Optional.ofNullable(open.remove(key));
    begun.ifPresent(_ -> postpone());
    return begun;
  }

  private Duration since(Begun begun) {
    return context.platform().elapsed().minus(begun.at());
  }

  private void postpone() {
    close();
    write = Optional.of(context.loop().after(PAUSE, "durations", this::store));
  }

  private void store() {
    fenced.ifPresent(one -> measured.put(CallKind.FENCING, withoutDelay(one)));
    fenced = Optional.empty();
    forgetDeleted();
    Set<String> gone = Set.copyOf(deleted);
    OperationDurationSection stored = stored();
    Map<CallKind, Long> millis =
        Maps.filterKeys(stored.millis(), task -> !gone.contains(task.resource()));
    ImmutableMap<String, Use> uses =
        merged(Maps.filterKeys(stored.devices(), id -> !gone.contains(id)), devices);
    if (measured.entrySet().stream().anyMatch(one -> differs(one, stored.millis()))
        || millis.size() < stored.millis().size()
        || !uses.equals(stored.devices())) {
      OperationDurationSection next =
          new OperationDurationSection(stored.node(), merged(millis, measured), uses);
      CibChange change = CibChange.of(ImmutableList.of(next.storedIn(cib.root())));
      manager.change(
          CibEditCodec.write(change.from(Author.Simple.CLUSTER)),
          () -> deleted.removeAll(gone),
          () -> refused = true);
    }
  }

  private OperationDurationSection stored() {
    return OperationDurationSection.of(cib.root(), context.node().value());
  }

  private void forgetDeleted() {
    Set<String> primitives = ids("primitive");
    Set<String> bundles = ids("bundle");
    Predicate<String> isGone = id -> !isConfigured(id, primitives, bundles);
    measured.keySet().removeIf(task -> isGone.test(task.resource()));
    devices.keySet().removeIf(isGone);
    OperationDurationSection stored = stored();
    Set<String> named =
        Stream.concat(
                stored.millis().keySet().stream().map(CallKind::resource),
                stored.devices().keySet().stream())
            .collect(Collectors.toSet());
    deleted.retainAll(named);
    named.stream().filter(isGone).forEach(deleted::add);
  }

  private Set<String> ids(String kind) {
    return cib.configuration().child("resources").stream()
        .flatMap(all -> Stream.concat(all.descendants(), GuestConnections.of(all).stream()))
        .filter(part -> part.is(kind))
        .map(Element::id)
        .collect(Collectors.toSet());
  }

  private static <K, V> ImmutableMap<K, V> merged(Map<K, V> old, Map<K, V> fresh) {
    return ImmutableMap.<K, V>builder().putAll(old).putAll(fresh).buildKeepingLast();
  }

  private long withoutDelay(Fenced one) {
    Duration delay =
        ExpectedFenceDevices.of(
                List.of(ExpectedFenceDevices.configuration(cib, cibSeconds, context.node())),
                one.target(),
                Set.of())
            .map(ExpectedFenceDevices::meanDelay)
            .orElse(Duration.ZERO);
    return Math.max(0, one.took().minus(delay).toMillis());
  }

  /** A bundle's parts, such as {@code web-podman-0}, count as configured if the bundle is. */
  private static boolean isConfigured(String id, Set<String> primitives, Set<String> bundles) {
    return id.equals(CallKind.FENCING.resource())
        || primitives.contains(id)
        || bundles.contains(id.replaceFirst("-((docker|podman|rkt)-\\d+|\\d+|ip-.*)$", ""));
  }

  private static boolean differs(Map.Entry<CallKind, Long> one, Map<CallKind, Long> stored) {
    Long old = stored.get(one.getKey());
    return old == null || Math.abs(one.getValue() - old) > Math.max(LEAST_CHANGE_MILLIS, old / 10);
  }
}

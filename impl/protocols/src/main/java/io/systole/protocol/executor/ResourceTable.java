package io.systole.protocol.executor;

import com.google.common.collect.ForwardingSortedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * An executor's resources, by id. The table is immutable, and equal to any map with the same
 * entries. Its indexes keep the cost of a step independent of the number of resources.
 */
public final class ResourceTable extends ForwardingSortedMap<String, ManagedResource> {

  static final ResourceTable EMPTY =
      new ResourceTable(
          TreePMap.empty(), new Indexes(TreePSet.empty(), CallQueues.EMPTY), TreePSet.empty());

  private final TreePMap<String, ManagedResource> byId;
  private final Indexes indexes;
  private final TreePSet<String> changed;

  private record Place(long callId, String resource) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int byCall = Long.compare(callId, other.callId);
      return byCall != 0 ? byCall : resource.compareTo(other.resource);
    }
  }

  private record Indexes(TreePSet<Place> begun, CallQueues queues) {
    Indexes replacing(String id, Optional<ManagedResource> old, Optional<ManagedResource> now) {
      Set<Place> before = begunOf(old);
      Set<Place> after = begunOf(now);
      return new Indexes(
          before.equals(after) ? begun : begun.minusAll(before).plusAll(after),
          queues.replacing(id, old, now));
    }

    private static Set<Place> begunOf(Optional<ManagedResource> resource) {
      Set<Place> places = new TreeSet<>();
      resource.ifPresent(known -> {
        known
            .recurring()
            .values()
            .forEach(again -> places.add(new Place(again.call().id(), known.id())));
        known.running().ifPresent(call -> places.add(new Place(call.id(), known.id())));
      });
      return places;
    }
  }

  private ResourceTable(
      TreePMap<String, ManagedResource> byId, Indexes indexes, TreePSet<String> changed) {
    this.byId = byId;
    this.indexes = indexes;
    this.changed = changed;
  }

  @Override
  protected SortedMap<String, ManagedResource> delegate() {
    return byId;
  }

  ResourceTable with(ManagedResource resource) {
    String id = resource.id();
    return new ResourceTable(
        byId.plus(id, resource), indexesWith(id, Optional.of(resource)), changed.plus(id));
  }

  ResourceTable without(String id) {
    return new ResourceTable(byId.minus(id), indexesWith(id, Optional.empty()), changed.plus(id));
  }

  ResourceTable unchanged() {
    return new ResourceTable(byId, indexes, TreePSet.empty());
  }

  /** The ids of the resources that were changed or removed in the current step. */
  Set<String> changed() {
    return changed;
  }

  CallQueues queues() {
    return indexes.queues();
  }

  Optional<ManagedResource> nextToRun(int limit) {
    return queues().next(limit).map(byId::get);
  }

  List<ManagedResource> ofCall(long callId) {
    List<ManagedResource> found = new ArrayList<>(1);
    for (Place place = indexes.begun().ceiling(new Place(callId, ""));
        place != null && place.callId() == callId;
        place = indexes.begun().higher(place)) {
      found.add(Objects.requireNonNull(byId.get(place.resource())));
    }
    return found;
  }

  private Indexes indexesWith(String id, Optional<ManagedResource> now) {
    return indexes.replacing(id, Optional.ofNullable(byId.get(id)), now);
  }
}

package io.systole.protocol.executor;

import com.google.common.collect.Comparators;
import com.google.common.collect.ForwardingSortedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * An executor's resources, by id. It is a value, equal to any map with the same entries. Its
 * indexes keep the cost of a step independent of the number of resources.
 */
public final class ResourceTable extends ForwardingSortedMap<String, ManagedResource> {

  static final ResourceTable EMPTY =
      new ResourceTable(
          TreePMap.empty(),
          new Indexes(TreePSet.empty(), TreePSet.empty(), TreePSet.empty(), 0),
          TreePSet.empty());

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

  /**
   * The calls, the oldest first.
   *
   * @param begun those that run or recur
   * @param limited the next of each idle resource that counts for the limit
   * @param unlimited the next of each other idle resource
   * @param running how many run that count for the limit
   */
  private record Indexes(
      TreePSet<Place> begun, TreePSet<Place> limited, TreePSet<Place> unlimited, int running) {

    /** With the calls of a resource for the sign 1, and without them for -1. */
    Indexes counting(ManagedResource resource, int sign) {
      TreePSet<Place> calls = begun;
      for (Recurrence recurrence : resource.recurring().values()) {
        calls = counting(calls, recurrence.call(), resource, sign);
      }
      if (resource.running().isPresent()) {
        calls = counting(calls, resource.running().get(), resource, sign);
        return new Indexes(calls, limited, unlimited, running + (resource.isLimited() ? sign : 0));
      }
      if (resource.waiting().isEmpty()) {
        return new Indexes(calls, limited, unlimited, running);
      }
      Call next = resource.waiting().getFirst();
      return resource.isLimited()
          ? new Indexes(calls, counting(limited, next, resource, sign), unlimited, running)
          : new Indexes(calls, limited, counting(unlimited, next, resource, sign), running);
    }

    private static TreePSet<Place> counting(
        TreePSet<Place> places, Call call, ManagedResource resource, int sign) {
      Place place = new Place(call.id(), resource.id());
      return sign > 0 ? places.plus(place) : places.minus(place);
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
        byId.plus(id, resource), indexesWithout(id).counting(resource, 1), changed.plus(id));
  }

  ResourceTable without(String id) {
    return new ResourceTable(byId.minus(id), indexesWithout(id), changed.plus(id));
  }

  /** The same table, which counts its changes from now on. */
  ResourceTable unchanged() {
    return new ResourceTable(byId, indexes, TreePSet.empty());
  }

  /** The ids that were put or removed since {@link #unchanged}. */
  Set<String> changed() {
    return changed;
  }

  /** How many calls run that count for the limit. */
  int running() {
    return indexes.running();
  }

  /** Whether a call waits although its resource is idle. */
  boolean hasReadyCall() {
    return !indexes.limited().isEmpty() || !indexes.unlimited().isEmpty();
  }

  /** The idle resource with the oldest call that may run now. */
  Optional<ManagedResource> nextToRun(int limit) {
    Place next = indexes.unlimited().isEmpty() ? null : indexes.unlimited().first();
    if (running() < limit && !indexes.limited().isEmpty()) {
      Place limited = indexes.limited().first();
      next = next == null ? limited : Comparators.min(next, limited);
    }
    return next == null ? Optional.empty() : Optional.ofNullable(byId.get(next.resource()));
  }

  /** The resources of which a call with this id runs or recurs. */
  List<ManagedResource> ofCall(long callId) {
    List<ManagedResource> found = new ArrayList<>(1);
    for (Place place = indexes.begun().ceiling(new Place(callId, ""));
        place != null && place.callId() == callId;
        place = indexes.begun().higher(place)) {
      found.add(Objects.requireNonNull(byId.get(place.resource())));
    }
    return found;
  }

  private Indexes indexesWithout(String id) {
    ManagedResource old = byId.get(id);
    return old == null ? indexes : indexes.counting(old, -1);
  }
}

package io.systole.admin.failover;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.progress.WaitingAction;
import io.systole.kernel.Task;
import io.systole.scheduler.simulate.SimulationUntilStable.Timed;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Estimates how long each service is down during a sequence of simulated steps. */
public final class DowntimeEstimator {
  /** Limits the length of the chain of steps that is examined for one outage. */
  private static final int MAX_CHAIN = 200;

  private static final int MAX_UNMEASURED = 8;

  private final ImmutableListMultimap<String, Timed> byService;
  private final ImmutableListMultimap<Long, Timed> byEnd;

  public DowntimeEstimator(ClusterState cluster, List<Timed> steps) {
    Map<String, String> services = new HashMap<>();
    cluster.resources().forEach(one -> services.put(one.configId(), one.outermost().id()));
    byService =
        Multimaps.index(
            steps,
            step -> services.getOrDefault(ActivePrimitives.configuredId(step.resource()), ""));
    byEnd = Multimaps.index(steps, Timed::toMillis);
  }

  /**
   * The time until a service that is down works again. Empty if no step brings it back.
   *
   * @param detectionMillis the time that passes before the first step
   */
  public Optional<Estimate> untilBack(Resource service, long detectionMillis) {
    return last(service).map(end -> estimate(-detectionMillis, end));
  }

  /**
   * Estimates the time from a working service's first stop until the service works again. For a
   * clone or bundle, the first demotion replaces the stop. Empty if the service does not go down,
   * or does not come back.
   */
  public Optional<Estimate> ofInterruption(Resource service) {
    Optional<Long> from =
        steps(service, service.isClone() || service.isBundle() ? Task.DEMOTE : Task.STOP)
            .map(Timed::fromMillis)
            .min(Comparator.naturalOrder());
    return from.flatMap(begin ->
        last(service).filter(end -> end.toMillis() >= begin).map(end -> estimate(begin, end)));
  }

  /**
   * The start or promotion after which a service works again. A clone needs only one started
   * instance, while a group needs all its members.
   */
  private Optional<Timed> last(Resource service) {
    Comparator<Timed> order = Comparator.comparingLong(Timed::toMillis);
    Resource content = service.isBundle() ? service.content() : service;
    boolean promotable = content != null && content.promotable();
    Map<String, Timed> ends = new HashMap<>();
    steps(service, promotable ? Task.PROMOTE : Task.START)
        .forEach(step ->
            ends.merge(
                ActivePrimitives.configuredId(step.resource()),
                step,
                (one, other) ->
                    (order.compare(one, other) <= 0) == (service.isClone() && !promotable)
                        ? one
                        : other));
    return ends.values().stream().max(order.thenComparing(Timed::resource));
  }

  private Stream<Timed> steps(Resource service, Task task) {
    return byService.get(service.id()).stream().filter(step -> Task.of(step.task()) == task);
  }

  private Estimate estimate(long fromMillis, Timed end) {
    List<Timed> chain = chain(end, fromMillis).reversed();
    return new Estimate(
        end.toMillis() - fromMillis,
        Math.max(0, -fromMillis),
        chain.stream()
            .filter(step -> step.resource().isEmpty())
            .mapToLong(step -> step.toMillis() - step.fromMillis())
            .sum(),
        chain.stream()
            .filter(step -> !step.measured())
            .map(DowntimeEstimator::words)
            .distinct()
            .limit(MAX_UNMEASURED)
            .collect(ImmutableList.toImmutableList()));
  }

  /** A step and the chain of steps that it has waited for, the latest first. */
  private List<Timed> chain(Timed end, long fromMillis) {
    List<Timed> chain = new ArrayList<>();
    Optional<Timed> step = Optional.of(end);
    while (step.isPresent() && chain.size() < MAX_CHAIN) {
      Timed later = step.get();
      chain.add(later);
      step =
          byEnd.get(later.fromMillis()).stream()
              .filter(one -> one.fromMillis() < one.toMillis() && one.fromMillis() >= fromMillis)
              .max(Comparator.comparing(one -> one.resource().equals(later.resource())));
    }
    return chain;
  }

  private static String words(Timed step) {
    return step.resource().isEmpty()
        ? "the fencing"
        : "the "
            + WaitingAction.noun(step.task())
            + " of "
            + ActivePrimitives.configuredId(step.resource());
  }
}

package io.systole.admin.rehearse;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Groups the services that stay down in simulated failures by the cause of their outage. */
final class OutagesByCause {

  private static final Comparator<Group.Course> WORST_FIRST =
      Comparator.<Group.Course>comparingInt(course -> course.failures().size())
          .thenComparingInt(course -> -course.services().size());

  private final Map<List<Object>, Draft> drafts = new LinkedHashMap<>();

  private record Draft(
      List<String> causes, SetMultimap<List<String>, String> stopped, Set<List<String>> remedies) {

    Draft(List<String> causes) {
      this(causes, LinkedHashMultimap.create(), new LinkedHashSet<>());
    }

    Group group() {
      List<Group.Course> courses =
          stopped.asMap().entrySet().stream()
              .map(one -> new Group.Course(one.getKey(), List.copyOf(one.getValue())))
              .sorted(WORST_FIRST)
              .toList();
      List<String> any = remedies.stream().flatMap(List::stream).distinct().toList();
      List<String> common =
          any.stream().filter(one -> remedies.stream().allMatch(all -> all.contains(one))).toList();
      return new Group(
          courses.getFirst().failures().size() == 1,
          causes,
          courses,
          common,
          any.stream().filter(one -> !common.contains(one)).toList());
    }
  }

  /**
   * Adds a stopped service to the group of findings with the same causes. If no cause is known,
   * equal remedies define the group. If no remedy is known either, equal failures define the group.
   */
  void add(Rehearsal.Stoppage stoppage, List<String> failures) {
    List<String> bond =
        Stream.of(stoppage.causes(), stoppage.remedies())
            .filter(words -> !words.isEmpty())
            .findFirst()
            .orElse(stoppage.failures());
    Draft draft =
        drafts.computeIfAbsent(List.of(failures.size(), bond), _ -> new Draft(stoppage.causes()));
    draft.stopped.put(failures, stoppage.service());
    draft.remedies.add(stoppage.remedies());
  }

  /** Records a service that stays down only because the {@code absent} nodes are offline. */
  void addForAbsence(Rehearsal.Stoppage stoppage, List<String> failures, List<String> absent) {
    boolean one = absent.size() == 1;
    String cause = String.join(", ", absent) + (one ? " is" : " are") + " absent already";
    Draft draft = drafts.computeIfAbsent(List.of(), _ -> new Draft(List.of(cause)));
    draft.stopped.put(failures, stoppage.service());
    draft.remedies.add(List.of("bring " + (one ? "that node" : "these nodes") + " back"));
  }

  List<Group> all() {
    return drafts.values().stream().map(Draft::group).toList();
  }
}

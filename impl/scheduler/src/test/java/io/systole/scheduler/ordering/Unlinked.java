package io.systole.scheduler.ordering;

import io.systole.scheduler.Plans;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A cluster's actions without any link, so that a test sees what one step alone does. */
record Unlinked(ActionGraph graph) {

  static Unlinked of(CibBuilder cib) {
    return new Unlinked(
        new ActionGraph(cib.to(Plans::explained).ordered().actions(), List.of(), Optional.empty()));
  }

  Resource resource(String id) {
    return Objects.requireNonNull(graph.actions.cluster().resource(id));
  }

  /** By its key and node, as in {@code a_start_0 n}. */
  Action action(String name) {
    return graph.all().stream().filter(a -> a.toString().equals(name)).findFirst().orElseThrow();
  }

  boolean needed(String name) {
    return !graph.flags.has(action(name), Flags.OPTIONAL);
  }

  boolean possible(String name) {
    return graph.flags.has(action(name), Flags.RUNNABLE);
  }
}

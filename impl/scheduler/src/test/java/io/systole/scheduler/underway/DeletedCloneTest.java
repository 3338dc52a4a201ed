package io.systole.scheduler.underway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster stops the instances of a deleted promotable clone, and demotes its primary. */
class DeletedCloneTest {

  /** A history from an old Pacemaker can have entries of notifications. */
  @ParameterizedTest
  @ValueSource(strings = {"", " notify=0"})
  void onlyThePrimaryIsDemoted(String later) {
    PlayedCluster cluster =
        new PlayedCluster(
            CibBuilder.nodes("n1", "n2")
                .ran("n1", "db", "start=0" + later)
                .ran("n2", "db", "promote=0" + later)
                .build());
    assertEquals(
        List.of("db demote n2", "db stop n1", "db stop n2"),
        cluster.finish().stream().filter(call -> !call.contains("delete")).sorted().toList());
  }
}

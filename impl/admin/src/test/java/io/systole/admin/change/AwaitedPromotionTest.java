package io.systole.admin.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --wait} gives an agent time for its promotion score, and no other clone. */
final class AwaitedPromotionTest {

  private static final SuccessCriteria DB = SuccessCriteria.NONE.with(List.of("db"));

  private static String promotable(String meta, String interval) {
    return "<clone id='c'><meta promotable='true' "
        + meta
        + "/><p id='db'><operations><op name='monitor' interval='"
        + interval
        + "'/></operations></p></clone>";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          "" | 7s | -INFINITY | 70
          "" | 7s | 5 | 0
          promoted-max='2' | 7s | 5 | 70
          "" | 0 | -INFINITY | 0
          target-role='Unpromoted' | 7s | -INFINITY | 0
          target-role='Stopped' | 7s | -INFINITY | 0
          """)
  void onlyAMissingScoreIsAwaited(String meta, String interval, String score, long seconds)
      throws Exception {
    SimulatedCluster cluster = SimulatedCluster.running(promotable(meta, interval));
    cluster.cib().setTransient("n1", "master-db", Optional.of(score));
    cluster.settle();
    assertEquals(
        seconds,
        AwaitedPromotion.in(cluster.state(), DB).stream()
            .mapToLong(one -> one.patience().toSeconds())
            .sum());
    assertEquals(List.of(), AwaitedPromotion.in(cluster.state(), SuccessCriteria.NONE));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theWaitEndsWithTheScoreOrWithItsTime(boolean scores) throws Exception {
    List<Duration> limits = new ArrayList<>();
    SimulatedCluster cluster =
        new SimulatedCluster(ShortXml.cib(promotable("", "7s"))) {
          @Override
          public Element idle(Predicate<Element> condition, Duration limit) throws AdminException {
            if (!condition.test(root())) {
              limits.add(limit);
              if (!scores) {
                throw new AdminException(AdminException.Kind.TIMEOUT, "no change", "");
              }
              cib().setTransient("n2", "master-db", Optional.of("1"));
              settle();
            }
            return super.idle(condition, limit);
          }
        }.atRest();
    assertEquals(scores, Outcome.await(cluster, DB, SimulatedCluster.LIMIT).isAsWanted());
    assertEquals(List.of(Duration.ofSeconds(70)), limits);
  }
}

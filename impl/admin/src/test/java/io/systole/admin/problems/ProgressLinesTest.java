package io.systole.admin.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Ticker;
import io.systole.admin.BusyCib;
import io.systole.admin.SimulatedCluster;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A wait reports each operation when it is new, and repeats it seldom. */
final class ProgressLinesTest {

  private final List<String> lines = new ArrayList<>();
  private Duration now = Duration.ZERO;
  private final ProgressLines progress =
      new ProgressLines(
          lines::add,
          new Ticker() {
            @Override
            public long read() {
              return now.toNanos();
            }
          });

  private List<String> at(int seconds, BusyCib busy) throws Exception {
    now = Duration.ofSeconds(seconds);
    lines.clear();
    Element cib = busy.build();
    progress.see(new SimulatedCluster(cib).cib(), cib);
    return List.copyOf(lines);
  }

  @Test
  void aLineComesWhenItIsNewOrOld() throws Exception {
    BusyCib cib =
        new BusyCib()
            .resource("db", "n2")
            .resource("web", "n1")
            .order("db", "web")
            .runs("db", "start", "n2");
    List<String> first =
        List.of(
            "  db is starting on n2 for 3 min of at most 10",
            "  The start of web on n1 waits for the start of db on n2");
    assertEquals(first, at(0, cib));
    assertEquals(List.of(), at(5, cib));
    cib.resource("ip", "n1").runs("ip", "start", "n1");
    assertEquals(List.of(), at(5, cib), "too soon after the last look");
    assertEquals(List.of("  ip is starting on n1 for 3 min of at most 10"), at(6, cib));
    assertEquals(first, at(15, cib));
  }

  @Test
  void manyOperationsAreCounted() throws Exception {
    BusyCib cib = new BusyCib();
    IntStream.range(0, 9).forEach(at -> cib.resource("r" + at, "n1").runs("r" + at, "start", "n1"));
    assertEquals("  and 3 more", at(0, cib).getLast());
  }
}

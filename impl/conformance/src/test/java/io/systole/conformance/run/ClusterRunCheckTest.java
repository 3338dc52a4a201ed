package io.systole.conformance.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.kernel.trace.JsonException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The smallest runs that keep and that break a promise. Lines are written with ' for ". */
class ClusterRunCheckTest {
  @Test
  void anOrderOfAReplacedCoordinatorMustBeRefused() throws JsonException {
    String seen = step("n1", "Executor", "EpochSeen", "'args':{" + epoch(2) + "}");
    String order = "'args':{" + epoch(1) + "}";
    String obeyed = step("n1", "Executor", "CancelOrdered", order);
    assertEquals(List.of("line 3: promise 4"), problems(4, seen, obeyed));
    assertEquals(List.of(), problems(4, obeyed, seen));
    assertEquals(
        List.of(),
        problems(4, seen, step("n1", "Executor", "CancelOrdered", order + ",'refused':'OLD'")));
    assertEquals(
        List.of(), problems(4, seen, obeyed.replace("'incarnation':1", "'incarnation':2")));
  }

  @Test
  void aFencingHasOneResultAndStaysFinished() throws JsonException {
    String done = fencing("n1", "{'status':'OK'}");
    assertEquals(List.of(), problems(5, done, fencing("n2", "null")));
    assertEquals(List.of(), problems(5, fencing("n2", "{'status':'LOST'}"), done));
    assertEquals(
        List.of("line 3: promise 5"), problems(5, done, fencing("n2", "{'status':'FAILED'}")));
    assertEquals(
        List.of("line 3: promise 5"),
        problems(5, done, fencing("n1", "null"), fencing("n1", "null")));
  }

  @Test
  void replicasHaveTheSameCibUnderOneVersion() throws JsonException {
    String first = replica("n1", "0.1.0 aa cc");
    assertEquals(List.of(), problems(3, first, replica("n2", "0.1.0 aa cc")));
    assertEquals(List.of(), problems(3, first, replica("n2", "0.1.1 bb cc")));
    assertEquals(List.of("line 3: promise 3"), problems(3, first, replica("n2", "0.1.0 bb cc")));
  }

  private static String fencing(String node, String conclusion) {
    String record = "{'id':'f1','aim':{'target':'n3'},'conclusion':" + conclusion + "}";
    return step(node, "Fencing", "Any", "'state':{'history':{'records':{'f1':" + record + "}}}");
  }

  private static String replica(String node, String cib) {
    String mode = "'mode':{'type':'Synchronised'," + epoch(1) + "}";
    return step(node, "Cib", "Any", "'state':{" + mode + ",'copy':{'cib':'Cib[" + cib + "]'}}");
  }

  private static String epoch(int number) {
    return "'epoch':{'number':" + number + ",'coordinator':'n1'}";
  }

  private static String step(String node, String machine, String action, String rest) {
    return "{'node':'%s','machine':'%s','incarnation':1,'action':'%s',%s}"
        .formatted(node, machine, action, rest);
  }

  /** The steps are not whole, so only the findings about one promise count. */
  private static List<String> problems(int promise, String... steps) throws JsonException {
    List<String> lines =
        Stream.concat(Stream.of("{}"), Stream.of(steps))
            .map(line -> line.replace('\'', '"'))
            .toList();
    return ClusterRunCheck.of(Map.of("run", lines)).values().stream()
        .filter(problem -> problem.detail().startsWith("promise " + promise + ":"))
        .map(problem -> "line " + problem.line() + ": promise " + promise)
        .toList();
  }
}

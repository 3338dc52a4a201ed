package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.shell.NodeQueries;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchTest {
  private static final NodeQueries.Answer SILENT =
      new NodeQueries.Answer("n3", Optional.empty(), "it is old", 0);

  @Test
  void eachInstanceHasItsSentence() {
    assertEquals(
        List.of(
            "db:0 is watched on n1: process 7 (db)",
            "db:1 is not watched on n2: no process or unit of it was found"),
        sentences(answer("n1", "db:0", "process 7 (db)"), answer("n2", "db:1", ""), SILENT));
  }

  @Test
  void withoutAWatchTheReasonIsTheMonitorOrASilentNode() {
    assertEquals(
        List.of("db is not watched: no recurring monitor has found it running"),
        sentences(answer("n1", "dbx", "unit x.service")));
    assertEquals(List.of("db is not watched: n3 has not answered: it is old"), sentences(SILENT));
  }

  private static NodeQueries.Answer answer(String node, String resource, String subject) {
    Element watch = Element.of("watch", "node", node, "rsc", resource, "subject", subject);
    return new NodeQueries.Answer(node, Optional.of(Element.of("watch-list").plus(watch)), "", 0);
  }

  private static List<String> sentences(NodeQueries.Answer... answers) {
    return Watch.among(List.of(answers), "db").map(Watch::sentence).toList();
  }
}

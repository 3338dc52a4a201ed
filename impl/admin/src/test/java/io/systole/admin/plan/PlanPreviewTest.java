package io.systole.admin.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.state.Origin;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PlanPreviewTest {

  private static PlanPreview preview(String file, String old, String changed) throws Exception {
    String cib = Files.readString(Path.of("../tools/src/test/resources/golden", file));
    assertTrue(cib.contains(old), old);
    return PlanPreview.of(Xml.parse(cib), Xml.parse(cib.replace(old, changed)), 0, Origin.SAVED);
  }

  private static List<String> texts(List<Step> steps) {
    return steps.stream().map(Step::text).toList();
  }

  @Test
  void aStopOfARunningServiceInterruptsIt() throws Exception {
    PlanPreview preview =
        preview(
            "web.xml",
            "name=\"resource-stickiness\" value=\"10\"",
            "name='target-role' value='Stopped'");
    assertEquals(
        List.of("Stop web on node1 because its target-role is Stopped"),
        texts(preview.interruptions()));
    assertEquals(List.of("Start db on node2"), texts(preview.dueAnyway()));
    assertEquals(List.of(Step.Kind.MOVE), preview.dropped().stream().map(Step::kind).toList());
  }

  @Test
  void aStartInterruptsNothing() throws Exception {
    PlanPreview preview = preview("web.xml", "value=\"Stopped\"", "value='Started'");
    assertEquals(List.of("old"), preview.caused().stream().map(Step::resource).toList());
    assertEquals(List.of(), preview.interruptions());
  }

  @Test
  void aServiceOnALostNodeDoesNotRun() throws Exception {
    List<Step> ofLost =
        preview("lost.xml", "<status>", "<status>").dueAnyway().stream()
            .filter(step -> step.from().equals(Optional.of("node2")))
            .toList();
    assertTrue(ofLost.size() > 1, ofLost::toString);
    assertTrue(ofLost.stream().noneMatch(Step::interrupts), ofLost::toString);
  }
}

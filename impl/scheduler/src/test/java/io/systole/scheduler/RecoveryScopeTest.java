package io.systole.scheduler;

import static io.systole.scheduler.TinyCib.group;
import static io.systole.scheduler.TinyCib.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What a failure or a changed parameter restarts, and what it leaves alone. */
class RecoveryScopeTest {

  @Test
  void aMemberThatIsNotInstalledStopsAlone() {
    TinyCib cib =
        TinyCib.nodes("n")
            .resources(group("g", primitive("a"), primitive("b")))
            .ran("n", "a", "start=0")
            .ran("n", "b", "start=5");
    assertEquals(List.of("b_stop_0 n"), cib.plan().work());
  }

  @Test
  void aChangedParameterRestartsWhatAProbeHasFound() {
    String changed =
        primitive("a")
            .replace(
                "</primitive>",
                "<instance_attributes id='s'><nvpair id='p' name='ip' value='1'/>"
                    + "</instance_attributes></primitive>");
    TinyCib cib = TinyCib.nodes("n").resources(changed).ran("n", "a", "monitor=0");
    assertEquals(List.of("a_start_0 n", "a_stop_0 n"), cib.plan().work());
  }
}

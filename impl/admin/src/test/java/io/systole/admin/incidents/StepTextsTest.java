package io.systole.admin.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.timeline.StepTexts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StepTextsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Start db ( n1 ) | Start db on n1
          Move db ( n2 -> n1 ) | Move db from n2 to n1
          Move db:0 ( n2 -> n1 Promoted ) | Move db from n2 to n1 (promoted)
          Recover db:0 ( Promoted n1 ) | Recover db on n1 (promoted)
          Recover db:0 ( Promoted -> Unpromoted n1 ) | Recover db on n1 (promoted, then unpromoted)
          Move db:1 ( Promoted n1 -> Stopped n2 ) | Move db from n1 to n2 (promoted, then stopped)
          Promote db:1 ( Stopped -> Promoted n2 ) | Promote db on n2
          Stop ip ( n1 ) because db:0 stops (blocked) | Stop ip on n1 because db stops (blocked)
          Fence (reboot) n1 'db:0 failed there' | Fence (reboot) n1 'db failed there'
          """)
  void aStepNamesItsNodesAndNoInstance(String stored, String shown) {
    assertEquals(shown, StepTexts.plain(stored));
  }
}

package io.systole.tools.pacemaker.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.Optional;
import org.apache.commons.cli.DefaultParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DlmFencingToolTest {

  @Test
  void optionsAndStandardInputMeanTheSame() throws Exception {
    DlmFencingTool.Request wanted = new DlmFencingTool.Request(2, Optional.of(100L));
    assertEquals(wanted, request("action=reboot\nfail_time=100\r\nnode=2\n"));
    assertEquals(wanted, request("node=9", "-n", "2", "-t", "100"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "node=b", "node=2\nfail_time=soon"})
  void aRequestWithoutNumbersIsRefused(String input) {
    assertThrows(AdminException.class, () -> request(input));
  }

  @ParameterizedTest
  @CsvSource({
    "100, b, reboot, 20500, false, true",
    "100, B, off, 0, false, true",
    "100, b, reboot, 20501, false, false",
    "3700, b, reboot, 0, false, false",
    "0, b, reboot, 0, false, false",
    "100, a, reboot, 0, false, false",
    "100, b, on, 0, false, false",
    "100, b, reboot, 0, true, false"
  })
  void onlyAFencingSinceTheFailureAndWithoutAReturnCounts(
      String failed, String target, String action, String age, String returned, boolean met)
      throws Exception {
    Element ages =
        Element.of("fencing-ages")
            .plus(
                Element.of("fencing-age", "target", target, "action", action, "ended-millis", age)
                    .with("returned", returned));
    DlmFencingTool.Request request = request("", "-n", "2", "-t", failed);
    Instant now = Instant.ofEpochMilli(120_500);
    assertEquals(
        met,
        FencingStillInEffect.in(ages, "b").filter(one -> request.isMetBy(one, now)).isPresent());
  }

  private static DlmFencingTool.Request request(String input, String... words) throws Exception {
    return DlmFencingTool.Request.of(
        new DefaultParser().parse(new DlmFencingTool().options(), words),
        new ByteArrayInputStream(input.getBytes(UTF_8)));
  }
}

package io.systole.tools.pacemaker.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.io.ByteArrayInputStream;
import java.util.List;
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
    "100, b, reboot, ok, true",
    "100, B, off, ok, true",
    "101, b, reboot, ok, false",
    "0, b, reboot, ok, false",
    "100, a, reboot, ok, false",
    "100, b, on, ok, false",
    "100, b, reboot, failed, false"
  })
  void onlyAFencingSinceTheFailureCounts(
      String failed, String target, String action, String status, boolean met) throws Exception {
    Element operation =
        Element.of("fenced", "target", target, "action", action, "status", status)
            .with("finished", "100");
    assertEquals(met, request("", "-n", "2", "-t", failed).isMetBy(List.of(operation), "b"));
  }

  private static DlmFencingTool.Request request(String input, String... words) throws Exception {
    return DlmFencingTool.Request.of(
        new DefaultParser().parse(new DlmFencingTool().options(), words),
        new ByteArrayInputStream(input.getBytes(UTF_8)));
  }
}

package io.systole.protocol.fencing;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static io.systole.protocol.fencing.OneFencer.N1;
import static io.systole.protocol.fencing.OneFencer.N2;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The devices and actions by which the lone node n1 fences itself. */
class SelfFencingTest {
  private static final FencingConfiguration DEVICES =
      FencingConfiguration.of(
          FenceDevice.simple("a", N1),
          FenceDevice.simple("b", N1).only(FencingAction.OFF),
          FenceDevice.simple("c", N1).only(FencingAction.ON),
          FenceDevice.simple("d", N2));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REBOOT |       | a REBOOT, b OFF
          OFF    |       | a OFF, b OFF
          REBOOT | a     | a REBOOT
          REBOOT | a,b   | a OFF, b OFF
          REBOOT | c b a | b OFF, a REBOOT
          """)
  void onlyADeviceThatActsAloneReboots(FencingAction action, String levels, String uses) {
    FencingConfiguration configuration =
        levels == null
            ? DEVICES
            : new FencingConfiguration(
                DEVICES.devices(),
                ImmutableSortedMap.of(
                    N1,
                    Splitter.on(' ')
                        .splitToStream(levels)
                        .map(FencingLevel::of)
                        .collect(toImmutableList())));
    FenceRequest request =
        new FenceRequest(
            1, "root", new Aim(N1, action), Duration.ofMinutes(1), Optional.empty(), false, false);

    assertEquals(
        uses,
        SelfFencing.plan(FencingState.initial(N1, 1).with(configuration), request).stream()
            .map(use -> use.device().id() + " " + use.aim().action().name())
            .collect(Collectors.joining(", ")));
  }
}

package io.systole.daemons.fencer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.runtime.ManualNode;
import io.systole.testing.roles.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CorosyncTimeoutOverrideTest {
  @Test
  void aFailedRestoreIsRepeatedUntilItSucceeds(@TempDir Path folder) throws Exception {
    ManualNode node = new ManualNode(folder, NodeSettings.engine(1));
    List<Boolean> calls = new ArrayList<>();
    CorosyncTimeoutOverride patience =
        new CorosyncTimeoutOverride(
            node.loop(),
            (patient, done, failed) -> {
              calls.add(patient);
              (calls.size() == 2 ? failed : done).run();
            });
    node.loop().post("attempt", () -> patience.begin(() -> {}));
    node.driver().pass(Duration.ofMinutes(1));
    assertEquals(List.of(true, false, false), calls);
  }
}

package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the start of a daemon of the image, before it reads its configuration. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class StartTest {

  /** A search for a provider of some service opens all jars, which takes longer than the rest. */
  @Test
  void noSearchReachesTheLastJars(@TempDir Path folder) throws Exception {
    ProcessBuilder daemon =
        new ProcessBuilder(
                RealCluster.image().resolve("bin/systoled").toString(),
                "node",
                "--config",
                folder.resolve("absent.xml").toString())
            .redirectErrorStream(true);
    daemon.environment().put("SYSTOLE_JVM_OPTIONS", "-Dsun.misc.URLClassPath.debug");
    Process process = daemon.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(78, process.waitFor(), said);
    List<String> opened = said.lines().filter(line -> line.startsWith("Opening ")).toList();
    assertTrue(opened.getFirst().contains("systole-daemons"), said);
    assertEquals(List.of(), opened.stream().filter(line -> line.contains("Saxon")).toList());
  }
}

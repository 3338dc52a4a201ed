package io.systole.node.secrets;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The trace of a real shell shows no part of a secret, however it quotes that. */
final class CommandSecretsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "QZQZ",
        "QZ'QZ",
        "QZ\\QZ\"QZ",
        "QZ\tQZ\tQZ",
        "QZ\\303\\274QZ",
        "QZQZ\nZQZQ",
        "QZ$QZ QZ&",
        "QZ\\001'QZ"
      })
  void isHiddenInATrace(String format) throws Exception {
    String secret = bash("printf -- \"$1\"", format);
    String trace =
        bash("s=$(printf -- \"$1\"); set -x; copy=$s; : \"$s\"; : $s; : \"-p$s\"", format);
    Map<String, String> parameters = ImmutableMap.of("password", secret);
    String shown = AgentOutputRedactor.of(parameters, parameters).hiddenInCommands(trace);
    assertTrue(trace.contains("QZ"), trace);
    assertFalse(shown.contains("QZ"), shown);
  }

  private static String bash(String script, String argument) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", script, "bash", argument);
    builder.environment().put("LC_ALL", "C");
    Process process = builder.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}

package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script in bash. A function stands for the command, and each call prints a star. */
final class ShellCompletionTest {

  private static final String SCRIPT = ShellCompletion.bash(CommandTable.all());

  private static final String TRIAL =
      """
      exec 3>&1
      systole() {
        printf '*' >&3
        case $1 in
          resource) printf 'db\\tocf:heartbeat:pgsql\\tStopped\\npower\\tstonith:fence_apc\\tStopped\\n' ;;
          node) printf 'n1\\tonline\\n' ;;
        esac
      }
      read -r -a COMP_WORDS <<<"systole $1"
      COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
      COMP_WORDS[COMP_CWORD]=${COMP_WORDS[COMP_CWORD]%_}
      _systole
      echo "${COMPREPLY[*]}"
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          help inc_ | incidents
          help resource sw_ | switchover
          resource move _ | *db
          resource move db _ | *n1
          resource move db n1 _ | ''
          resource move --timeout 5 _ | *db
          resource move --timeout = 5 db _ | *n1
          resource move --timeout _ | ''
          resource move --dry_ | --dry-run
          resource update p_ | *power
          why _ | *db
          why n_ | **n1
          fence-test --dev_ | --device
          """)
  void onlyWhatFitsIsOffered(String typed, String expected, @TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("trial"), SCRIPT + TRIAL);
    Process bash =
        new ProcessBuilder("bash", file.toString(), typed).redirectErrorStream(true).start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(expected, output.strip());
  }
}

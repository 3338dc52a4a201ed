package io.systole.tools.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.FileCommands;
import io.systole.tools.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each mistake in a file for {@code apply} is refused, with its line and its cause. */
final class TypingMistakesTest {

  private static final String FILE =
      """
      # A recipe
      systole resource create db Dummy fake=one \\
        state=/run/db-1 password=x \\
        --op 'monitor interval=5s role=Promoted' \\
        --meta priority=1
      systole resource create address IPaddr2 \\
        ip=192.0.2.100 cidr_netmask=24
      systole constraint add order db then address \\
        kind=Optional symmetrical=false
      """;

  @TempDir private Path folder;
  private FileCommands cluster;

  @BeforeEach
  void anEmptyCluster() throws Exception {
    cluster = new FileCommands(folder);
    cluster.run("options set stonith-enabled=false");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      ignoreLeadingAndTrailingWhitespace = false,
      textBlock =
          """
          1 password|1\u00a0password|line 3: there is a no-break space (U+00A0) in column 18
          1 password|1\u202fpassword|line 3: there is a narrow no-break space
          =x|=x\u200b|line 3: there is a zero width space
          =one|=“one”|line 2: there is a left double quotation mark
          --meta|–meta|line 5: there is an en dash
          db-1|db\u20111|line 3: there is a non-breaking hyphen
          5s role|5s\u00a0role|line 4: the setting 'interval' has a no-break space
          fake=one|'fake=one\u00a0two'|line 2: the setting 'fake' has a no-break space
          =x \\|=x|line 4: this continues the command of line 2, but line 3 does not end with \\
          =x \\|=x \\ |line 3: a space follows the \\
          =x \\|=x \\ # why|line 3: a space follows the \\
            state=|# state=|line 3: a comment ends the command, but line 4 goes on
          priority=1|priority=1 \\|line 5: a \\ joins the next command
          Promoted'|Promoted|line 4: a quote is not closed
          password=|pasword=|line 3: there is no parameter 'pasword'
          --meta|--mtea|line 5: there is no option --mtea
          priority=1|priority=high|line 5: 'high' is no value of priority
          =5s|=5x|line 4: '5x' is no value of interval
          =Promoted|=promoted|line 4: 'promoted' is no value of role
          =Optional|=optional|line 9: 'optional' is no value of kind
          =false|=no|line 9: 'no' is no value of symmetrical
          .100|.100/24|line 7: '192.0.2.100/24' is no IP address
          .100|,100|line 7: '192.0.2,100' is no IP address
          .100|.1O0|line 7: '192.0.2.1O0' is no IP address
          .100|.100:80|line 7: '192.0.2.100:80' is no IP address
          .2.100|.100|line 7: '192.0.100' is no IP address
          192.0.2.100|2001:db8::1/64|line 7: '2001:db8::1/64' is no IP address
          192.0.2.100|2001::db8::1|line 7: '2001::db8::1' is no IP address
          =24|=/24|line 7: '/24' is no netmask
          """)
  void aMistakeIsNamed(String right, String wrong, String message) throws Exception {
    Path file = Files.writeString(folder.resolve("recipe"), FILE.replace(right, wrong));
    var answer = cluster.answer(List.of("apply", "--add", "--yes", file.toString()));
    assertNotEquals(ExitCode.OK, answer.code(), answer.text());
    assertTrue(answer.text().contains(message), answer.text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "IPaddr2 ip=2001:db8::1 cidr_netmask=64",
        "IPaddr2 ip=192.0.2.1 cidr_netmask=255.255.255.0",
        "stonith:fence_apc ip=pdu-1.example.org",
        "Dummy 'fake=North – South, the “old” one'",
        "Dummy 'fake=a\u00a0b' --force"
      })
  void thisIsNoMistakeAndSurvivesAnExport(String rest) throws Exception {
    cluster.run("resource create one " + rest);
    Path file = folder.resolve("export");
    Files.writeString(file, cluster.run("export --output-as=commands"));
    assertEquals(ExitCode.OK, cluster.answer("apply --check " + file).code());
  }

  @Test
  void anUpdateShowsItsDifference() throws Exception {
    String text = cluster.run("resource create db Dummy fake=1", "resource update db fake=2");
    assertTrue(text.contains("fake: 1 -> 2") && text.contains("version "), text);
  }
}

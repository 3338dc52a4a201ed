package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.KeptFailover;
import io.systole.testing.WebClient;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page and the questions about an earlier time. */
final class PastPageTest {

  private ConsoleNode site;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    site = new ConsoleNode(folder);
    KeptFailover.write(folder.resolve("state"));
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @ParameterizedTest
  @CsvSource({
    "/past?at=2026-01-01+10:01, Started on a",
    "/past?at=2026-01-01T10:05:00.250Z, Move web",
    "/past?at=2026-01-01+10:30&about=web, web is not to run on a",
    "/past?at=0s, refused (hidden)",
    "/past?at=0s&about=web, refused (hidden)",
    "/api/v1/past/status?at=2026-01-01T10:05:01Z, pe-warn-2",
    "/api/v1/past/resources/web/why, web is not to run on a"
  })
  void onlyUsersWhoMayReadAllGetAnAnswerAndNobodyASecret(String address, String part)
      throws Exception {
    WebClient.Answer answer = site.program().get(address);
    assertEquals(200, answer.status(), answer::body);
    assertTrue(answer.body().contains(part), answer::body);
    assertFalse(answer.body().contains(KeptFailover.PASSWORD));

    WebClient.Answer refused = site.alice().get(address);
    assertEquals(403, refused.status());
    assertFalse(refused.body().contains(part));
  }

  @Test
  void aWrongTimeKeepsTheFormAndStaysText() throws Exception {
    String body = site.program().get("/past?at=%3Cb%3Enoon").body();
    assertTrue(body.contains("is no time") && body.contains("name=\"at\""), body);
    assertFalse(body.contains("<b>noon"));
  }
}

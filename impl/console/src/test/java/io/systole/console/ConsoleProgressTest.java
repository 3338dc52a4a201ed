package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.WebClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages and the API show running and waiting operations. */
final class ConsoleProgressTest {
  @Test
  void aSlowStartIsShown(@TempDir Path folder) throws Exception {
    Optional<Path> file = Optional.of(Path.of("../tools/src/test/resources/under-way.xml"));
    try (Console console =
        Console.start(ConsoleNode.settings(folder.resolve("none.xml"), file, "127.0.0.1:0"))) {
      WebClient stranger = WebClient.of(console.url());
      WebClient browser =
          stranger.after(
              stranger.get(URI.create(console.link(System.getProperty("user.name"))).getPath()));
      for (String path : List.of("/", "/services/db", "/nodes/node2", "/api/v1/resources/db/why")) {
        assertTrue(
            browser.get(path).body().contains("db is starting on node2 for 3 min of at most 10."),
            path);
      }
      assertTrue(browser.get("/services/web").body().contains("waits for the start of db"));
      assertTrue(browser.get("/").body().contains(">migrating<"));
      assertTrue(browser.get("/api/v1/status").body().contains("\"waitsFor\""));
    }
  }
}

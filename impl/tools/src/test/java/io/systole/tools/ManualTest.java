package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the manual's pages in their order, on a cluster in a file. */
final class ManualTest {

  private static final List<Part> PARTS =
      List.of(
          new Part("resources", "Create", "Units and init scripts"),
          new Part("constraints", "Scores", "Rules with dates"),
          new Part("constraints", "Tickets and several sites", "Move a ticket with booth"),
          new Part("fencing", "Fencing levels", "After a failure"),
          new Part("monitoring", "Alerts", "Settings of an alert"),
          new Part("configuration", "Options and defaults", "See a change first"),
          new Part("configuration", "The configuration as a file", "Values of agents"),
          new Part("access", "Access control lists", "Plans and states"));

  /** An acceptance case runs these on a real cluster. */
  private static final Pattern NEEDS_DAEMONS =
      Pattern.compile("resource (restart|switchover)|alert test|--revert-unless-healthy");

  @Test
  void eachCommandSucceeds(@TempDir Path folder) throws Exception {
    FileCommands cluster = new FileCommands(folder);
    for (Part part : PARTS) {
      List<String> lines =
          part.text()
              .replace("\\\n", "")
              .lines()
              .filter(line -> line.matches(" {4,}systole .*"))
              .map(line ->
                  line.strip()
                      .substring("systole ".length())
                      .replace("cluster.", folder + "/cluster."))
              .toList();
      assertFalse(lines.isEmpty(), part.toString());
      for (String line : lines) {
        List<String> parts = Splitter.on(" >").splitToList(line);
        if (NEEDS_DAEMONS.matcher(line).find()) {
          assertTrue(cluster.answer(line).text().contains("CIB_file"), line);
        } else if (parts.size() == 2) {
          Files.writeString(Path.of(parts.getLast()), cluster.run(parts.getFirst()));
        } else {
          cluster.run(line);
        }
      }
    }
  }

  /** The text of a page from one heading up to another one. */
  private record Part(String page, String first, String end) {

    String text() throws IOException {
      String text = Files.readString(Path.of("../../docs/operate", page + ".md"));
      return text.substring(text.indexOf("# " + first + "\n"), text.indexOf("# " + end + "\n"));
    }
  }
}

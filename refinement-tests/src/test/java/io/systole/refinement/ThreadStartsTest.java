package io.systole.refinement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A daemon that makes a thread for routine work stops working when the machine has no free process
 * id. So its threads come from {@code Threads}, which keeps them or refuses one request.
 */
class ThreadStartsTest {
  private static final Pattern OWN_THREAD =
      Pattern.compile(
          "Thread\\.ofPlatform|new Thread\\(|Executors\\.new"
              + "|new \\w*ThreadPoolExecutor|delayedExecutor");

  private static final List<String> MODULES =
      List.of(
          "agents",
          "cluster",
          "console",
          "coordination",
          "daemons",
          "ipc",
          "node",
          "posix",
          "remote");

  /** These make a thread at a start, or start it by {@code Threads.start}. */
  private static final String ALLOWED =
      """
      Channel CibWatch CorosyncEngine CurrentConfiguration EtcdServer ThreadBasedOperation IpcClient
      IpcServer JGroupsEngine LoopThread MessagingClient MessagingRole PeerLinks ReplicaDisk
      Systoled Threads
      """;

  @Test
  void onlyListedClassesMakePlatformThreads() throws IOException {
    Set<String> found = new TreeSet<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Path.of("../impl", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (OWN_THREAD.matcher(Files.readString(file)).find()) {
            found.add(String.valueOf(file.getFileName()).replace(".java", ""));
          }
        }
      }
    }
    assertEquals(
        new TreeSet<>(Splitter.onPattern("\\s").omitEmptyStrings().splitToList(ALLOWED)),
        found,
        "use io.systole.posix.Threads");
  }
}

package io.systole.daemons;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the modes of the files that a supervised node creates, and that a trace has no secrets. */
@Timeout(Timeouts.HANG_SECONDS)
@Tag("slow")
class NodeFilesTest {

  private static final String SECRET = "s3cret-of-the-test";

  /** The modes that differ from 0700 and 0600, by path. */
  private static final ImmutableSortedMap<String, String> OTHER_MODES =
      ImmutableSortedMap.of(
          "run", "rwxr-xr-x",
          "run/agents", "rwxr-xr-x",
          "run/sbin", "rwxr-xr-x");

  private static final String CONFIGURATION =
      """
      <change><replace section="configuration"><configuration>
        <crm_config/>
        <nodes><node id="1" uname="node1"/></nodes>
        <resources>
          <primitive id="db" class="ocf" provider="systole" type="Dummy">
            <instance_attributes id="db-a">
              <nvpair id="db-1" name="password" value="PASSWORD"/>
            </instance_attributes>
            <operations><op id="db-m" name="monitor" interval="10s"/></operations>
          </primitive>
          <primitive id="power" class="stonith" type="fence_nothing">
            <instance_attributes id="power-a">
              <nvpair id="power-1" name="passwd" value="PASSWORD"/>
            </instance_attributes>
          </primitive>
        </resources>
        <constraints/>
      </configuration></replace></change>
      """;

  @TempDir private Path folder;

  @Test
  void everyFileIsForTheDaemonsUserAndEverySocketForTheGroup() throws Exception {
    writeConfiguration();
    leaveAsAnEarlierVersion();
    Process supervisor = start();
    try {
      await("all roles run", () -> TestNode.allRun(ask("supervisor", "<supervisor-state/>")));
      await(
          "the change is made",
          () -> ask("cib", CONFIGURATION.replace("PASSWORD", SECRET)).is("changed"));
      await(
          "it is in the history", () -> Files.exists(folder.resolve("state/cib-history/2.xml.gz")));
      await("the resource is probed", () -> journal().contains("db"));
      // The marks of running agents come and go, and a walk fails if one is gone.
      List<String> wrong = new ArrayList<>();
      await("all files are seen", () -> wrong.add(wrongModes()));
      assertEquals(List.of(""), wrong);
      assertFalse(traces().contains(SECRET), "a trace has a password");
      assertTrue(traces().contains("(hidden)"), "no trace has the parameter at all");
    } finally {
      supervisor.destroy();
      if (!supervisor.waitFor(Timeouts.HANG_SECONDS, TimeUnit.SECONDS)) {
        supervisor.descendants().forEach(ProcessHandle::destroyForcibly);
        supervisor.destroyForcibly();
      }
    }
  }

  private String wrongModes() throws IOException {
    String user = System.getProperty("user.name");
    SortedMap<String, String> wrong = new TreeMap<>();
    for (String top : ImmutableList.of("state", "run", "log", "traces")) {
      try (Stream<Path> files = Files.walk(folder.resolve(top))) {
        for (Path file : files.toList()) {
          PosixFileAttributes found =
              Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
          String name = folder.relativize(file).toString();
          String mode = PosixFilePermissions.toString(found.permissions());
          if (!mode.equals(wanted(name, found)) || !found.owner().getName().equals(user)) {
            wrong.put(name, found.owner() + " " + mode);
          }
        }
      }
    }
    return wrong.isEmpty() ? "" : wrong.toString();
  }

  private static String wanted(String name, PosixFileAttributes file) {
    if (file.isOther()) {
      return "rw-rw----";
    }
    if (file.isSymbolicLink() && name.startsWith("run/sbin/")) {
      // A link has no mode of its own.
      return "rwxrwxrwx";
    }
    return OTHER_MODES.getOrDefault(name, file.isDirectory() ? "rwx------" : "rw-------");
  }

  private String journal() throws IOException {
    return Files.readString(folder.resolve("run/executor/journal"));
  }

  private String traces() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.list(folder.resolve("traces"))) {
      for (Path file : files.toList()) {
        all.append(Files.readString(file, StandardCharsets.UTF_8));
      }
    }
    return all.toString();
  }

  /** Everybody could read what it stored, and lock what it locked. */
  private void leaveAsAnEarlierVersion() throws IOException {
    for (String file :
        ImmutableList.of(
            "state/executor/lock",
            "state/executor/journal",
            "state/cib-history/1.xml.gz",
            "traces/Controller-node1-1.ndjson")) {
      Path old = folder.resolve(file);
      Files.createDirectories(old.getParent());
      Files.writeString(old, "");
      Files.setPosixFilePermissions(old, PosixFilePermissions.fromString("rw-r--r--"));
      Files.setPosixFilePermissions(old.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Files.setPosixFilePermissions(
        folder.resolve("state"), PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private void writeConfiguration() throws Exception {
    Files.writeString(folder.resolve("key"), "0123456789abcdef0123456789abcdef");
    Files.setPosixFilePermissions(
        folder.resolve("key"), PosixFilePermissions.fromString("rw-------"));
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String group = Files.readAttributes(folder, PosixFileAttributes.class).group().getName();
      NodeSettings.write(
          folder,
          "node1",
          "trace='traces' group='" + group + "'",
          "<engine type='jgroups' key-file='key'><member node='node1' id='1' address='127.0.0.1' port='"
              + free.getLocalPort()
              + "'/></engine>");
    }
  }

  private Process start() throws IOException {
    return DaemonProcess.of(Systoled.class, "supervisor", folder)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("console").toFile())
        .start();
  }

  private Element ask(String role, String request) throws Exception {
    try (IpcClient client =
        IpcClient.connect(RoleNode.options(folder.resolve("run/" + role + ".sock"), "test"))) {
      return client.request(Xml.parse(request));
    }
  }

  /** Tries again while there is nobody to ask, or no quorum yet. */
  private void await(String what, Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + Timeouts.HANG.toNanos();
    String last = "";
    while (System.nanoTime() < end) {
      try {
        if (condition.call()) {
          return;
        }
      } catch (IpcException | IOException | UncheckedIOException e) {
        last = e.toString();
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
    throw new AssertionError(
        what + ": not yet; " + last + "\n" + Files.readString(folder.resolve("console")));
  }
}

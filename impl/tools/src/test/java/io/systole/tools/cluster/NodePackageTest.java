package io.systole.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import io.systole.setup.nodes.DebOrRpmPackage;
import io.systole.tools.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("lab")
final class NodePackageTest {

  @TempDir private Path folder;

  @Test
  void onlyAPackageOfSystoleIsAccepted() throws Exception {
    Path own = build("systole");
    assertEquals(own, DebOrRpmPackage.read(own.toString()).file());

    for (Path other :
        List.of(
            build("systole-doc"),
            Files.writeString(folder.resolve("x.deb"), "x"),
            Files.writeString(folder.resolve("x.rpm"), "x"))) {
      assertEquals(
          ExitCode.DATA,
          ExitCode.of(
              assertThrows(AdminException.class, () -> DebOrRpmPackage.read(other.toString()))));
    }
  }

  private Path build(String name) throws Exception {
    ScriptRunner shell = NodeShell.local(NodeShell.BRIEF);
    Assumptions.assumeTrue(shell.ask("command -v dpkg-deb").isPresent());
    Path root = folder.resolve(name);
    Files.writeString(
        Files.createDirectories(root.resolve("DEBIAN")).resolve("control"),
        "Package: " + name + "\nVersion: 1\nArchitecture: all\nMaintainer: x\nDescription: x\n");
    String _ =
        shell.must(
            "dpkg-deb --nocheck --build "
                + ScriptRunner.quoted(root.toString())
                + " "
                + ScriptRunner.quoted(root + ".deb"));
    return Path.of(root + ".deb");
  }
}

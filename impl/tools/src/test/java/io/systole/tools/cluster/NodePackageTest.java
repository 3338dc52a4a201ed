package io.systole.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.Shell;
import io.systole.setup.nodes.NodePackage;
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
    assertEquals(own, NodePackage.read(own.toString()).file());

    for (Path other :
        List.of(
            build("systole-doc"),
            Files.writeString(folder.resolve("x.deb"), "x"),
            Files.writeString(folder.resolve("x.rpm"), "x"))) {
      assertEquals(
          ExitCode.DATA,
          ExitCode.of(
              assertThrows(AdminException.class, () -> NodePackage.read(other.toString()))));
    }
  }

  private Path build(String name) throws Exception {
    Shell shell = NodeShell.local(NodeShell.BRIEF);
    Assumptions.assumeTrue(shell.ask("command -v dpkg-deb").isPresent());
    Path root = folder.resolve(name);
    Files.writeString(
        Files.createDirectories(root.resolve("DEBIAN")).resolve("control"),
        "Package: " + name + "\nVersion: 1\nArchitecture: all\nMaintainer: x\nDescription: x\n");
    String _ =
        shell.must(
            "dpkg-deb --nocheck --build "
                + Shell.quoted(root.toString())
                + " "
                + Shell.quoted(root + ".deb"));
    return Path.of(root + ".deb");
  }
}

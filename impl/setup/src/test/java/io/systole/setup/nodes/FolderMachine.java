package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.shell.NodeShell;
import io.systole.kernel.NodeName;
import io.systole.node.config.DefaultConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A machine that is a folder. Its systemctl and ip answer from files, and change nothing. */
public record FolderMachine(String name, Path root) {

  private static final String SYSTEMCTL =
      """
      #!/bin/sh
      root=${0%/bin/*}
      case $1 in
      cat) ! grep -qsx "$2" "$root/missing" ;;
      is-enabled) grep -qsx "$2" "$root/enabled" ;;
      is-active) grep -qsx "$2" "$root/active" && echo active ;;
      *) shift; echo "$*" >>"$root/calls" ;;
      esac
      """;

  /** A machine that has the package and one address. */
  public static FolderMachine installed(Path folder, String name, String address)
      throws IOException {
    FolderMachine machine = new FolderMachine(name, folder.resolve(name));
    machine.put("/bin/systemctl", SYSTEMCTL, "rwx------");
    machine.put("/bin/ip", "#!/bin/sh\n[ $5 != " + address + " ] || echo eth0\n", "rwx------");
    return machine;
  }

  /** The node a of a cluster of a and b, with accounts, a certificate and SBD. */
  public static FolderMachine first(Path folder) throws IOException, AdminException {
    FolderMachine machine = installed(folder, "a", "10.0.0.1");
    NewClusterSettings setup =
        new NewClusterSettings(
            "shop", new NodeName("a"), NewClusterSettings.places("a=10.0.0.1,b=10.0.0.2"), 1000);
    machine.put("/etc/corosync/corosync.conf", setup.corosyncConf(), "rw-r--r--");
    machine.put("/etc/corosync/authkey", "the key", "r--------");
    machine.put("/etc/corosync/qdevice/net/nssdb/key4.db", "of the device", "rw-rw----");
    machine.put("/etc/pacemaker/authkey", "the remote key", "rw-r-----");
    machine.put("/etc/systole/the accounts", "alice", "rw-------");
    machine.put("/etc/systole/node.key", "private", "rw-------");
    machine.put("/etc/default/sbd", "SBD_OPTS=\"-n a\"\n", "rw-r--r--");
    machine.put("/enabled", "sbd.service\n", "rw-------");
    machine.put(
        "/etc/systole/systole.xml",
        """
        <systole cluster="shop" node="a" group="haclient">
          <!-- our own -->
          <engine type="corosync"/>
          <supervision ping-timeout="20s"/>
          <remote address="10.0.0.1" accounts="the accounts" key="node.key"/>
        </systole>
        """,
        "rw-r--r--");
    return machine;
  }

  public NodeFilesAndUnits machine() {
    String path = "PATH=" + root.resolve("bin") + ":/usr/bin:/bin";
    ImmutableList<String> launcher = ImmutableList.of("env", path, "/bin/sh", "-c");
    return new NodeFilesAndUnits(
        name, new NodeShell(name, launcher, NodeShell.BRIEF), root.toString());
  }

  public NodeFiles files() throws AdminException {
    return NodeFiles.read(machine(), DefaultConfiguration.FILE, "shop");
  }

  public Path file(String path) {
    return Path.of(root + path);
  }

  public String text(String path) throws IOException {
    return Files.readString(file(path));
  }

  public void put(String path, String text, String mode) throws IOException {
    Files.createDirectories(file(path).getParent());
    Files.deleteIfExists(file(path));
    Files.writeString(file(path), text);
    Files.setPosixFilePermissions(file(path), PosixFilePermissions.fromString(mode));
  }
}

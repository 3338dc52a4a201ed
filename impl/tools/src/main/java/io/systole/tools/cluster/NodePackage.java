package io.systole.tools.cluster;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.systole.tools.ExitCode;
import io.systole.tools.InputFiles;
import io.systole.tools.ToolException;
import io.systole.tools.shell.NodeShell;
import io.systole.tools.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;

/** A Debian package or an RPM, as nodes receive and install it. */
record NodePackage(Path file, String digest) {
  private static final String FOLDER = "/var/cache/systole";

  static NodePackage read(String name) throws ToolException {
    if (!name.endsWith(".deb") && !name.endsWith(".rpm")) {
      throw ToolException.usage("--with names no package", "Name a .deb or .rpm file.");
    }
    try {
      return new NodePackage(
          Path.of(name), MoreFiles.asByteSource(Path.of(name)).hash(Hashing.sha256()).toString());
    } catch (IOException e) {
      throw new ToolException(
          ExitCode.NO_INPUT, "cannot read " + name + ": " + InputFiles.reason(e), "");
    }
  }

  /** Copies it, and fails unless the node could install it. */
  void send(Shell node) throws ToolException {
    String _ = node.must(NodeShell.toTheEnd("mkdir -p " + FOLDER));
    String _ =
        node.must(
            lenientFormat(
                "cat >%s; echo '%s  %s' | sha256sum --check; %s",
                copy(), digest, copy(), installer(isDebian() ? "--simulate" : "--test")),
            MoreFiles.asByteSource(file));
  }

  /** Stops Systole, installs, and starts whichever version is there then. */
  void install(Shell node) throws ToolException {
    String _ =
        node.must(
            NodeShell.toTheEnd(
                "systemctl stop systole; status=0; "
                    + installer("")
                    + " || status=$?; systemctl start systole; rm "
                    + copy()
                    + "; exit $status"));
  }

  private String installer(String option) {
    String command =
        isDebian()
            ? "DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --reinstall"
                + " --allow-downgrades --no-remove --no-install-recommends -o"
                + " Dpkg::Options::=--force-confold"
            : "rpm --upgrade --oldpackage --replacepkgs";
    return command + " " + option + " " + copy();
  }

  private String copy() {
    return FOLDER + "/" + digest + (isDebian() ? ".deb" : ".rpm");
  }

  private boolean isDebian() {
    return file.toString().endsWith(".deb");
  }
}

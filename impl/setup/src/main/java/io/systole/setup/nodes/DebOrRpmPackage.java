package io.systole.setup.nodes;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import java.io.IOException;
import java.nio.file.Path;

/** A Debian or RPM package of Systole, which can be copied to nodes and installed there. */
public record DebOrRpmPackage(Path file, String digest) {
  private static final String NAME = "systole";
  private static final String FOLDER = "/var/cache/systole";

  public static DebOrRpmPackage read(String name) throws AdminException {
    if (!name.endsWith(".deb") && !name.endsWith(".rpm")) {
      throw AdminException.usage("--with names no package", "Name a .deb or .rpm file.");
    }
    try {
      Path file = Path.of(name);
      DebOrRpmPackage read =
          new DebOrRpmPackage(file, MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString());
      read.checkName();
      return read;
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT, "cannot read " + name + ": " + InputFiles.reason(e), "");
    }
  }

  /** Fails unless the package is Systole. Any other package would restart all nodes in vain. */
  private void checkName() throws AdminException {
    String path = ScriptRunner.quoted(file.toAbsolutePath().toString());
    ScriptRunner.Result answer =
        NodeShell.local(NodeShell.BRIEF)
            .run(
                isDebian()
                    ? "dpkg-deb --field " + path + " Package"
                    : "rpm --query --package --nomanifest --queryformat '%{NAME}' " + path,
                ByteSource.empty());
    String name = answer.out().strip();
    if (answer.status() != 0 || !name.equals(NAME)) {
      throw new AdminException(
          Kind.DATA,
          answer.status() == 0
              ? file + " is the package '" + name + "', not " + NAME
              : file + " cannot be read as a package: " + answer.err().strip(),
          "Nothing was changed. Name a package of Systole with --with.");
    }
  }

  /** Copies the package to a node, and fails unless the node could install it. */
  public void send(UninterruptibleStepRunner steps, ScriptRunner node) throws AdminException {
    steps.run(node, "mkdir -p " + FOLDER);
    String _ =
        node.must(
            lenientFormat(
                "cat >%s; echo '%s  %s' | sha256sum --check; %s",
                copy(), digest, copy(), installer(isDebian() ? "--simulate" : "--test")),
            MoreFiles.asByteSource(file));
  }

  /** Stops Systole, installs the package, and starts Systole even if the installation failed. */
  public void install(UninterruptibleStepRunner steps, ScriptRunner node) throws AdminException {
    steps.run(
        node,
        "systemctl stop systole; status=0; "
            + installer("")
            + " || status=$?; systemctl start systole; rm "
            + copy()
            + "; exit $status");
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

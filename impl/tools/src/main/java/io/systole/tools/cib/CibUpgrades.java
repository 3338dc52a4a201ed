package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.Finding;
import io.systole.cib.upgrade.CibUpgrade;
import io.systole.cib.upgrade.CibUpgradeResult;
import io.systole.cib.upgrade.UpgradeRefused;
import io.systole.posix.PrivateFiles;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;

/** The shared code of the commands that upgrade a CIB. */
public final class CibUpgrades {

  private CibUpgrades() {}

  public static CibUpgradeResult upgrade(String what, Element cib) throws AdminException {
    try {
      return CibUpgrade.shared().upgrade(cib);
    } catch (UpgradeRefused e) {
      throw refused(what, e);
    }
  }

  static AdminException refused(String what, UpgradeRefused e) {
    return new AdminException(
        Kind.CONFIGURATION,
        what + ": " + Objects.requireNonNullElse(e.getMessage(), "it can't be upgraded"),
        e.findings().stream().map(Finding::toString).collect(Collectors.joining("\n  ")));
  }

  /** Prints every change to standard error, so that only the result goes to a pipe. */
  public static void report(CibUpgradeResult upgraded, Terminal terminal) {
    for (CibUpgradeResult.Change change : upgraded.changes()) {
      terminal.err().println(change.text());
    }
    String from = upgraded.original().attribute("validate-with", "");
    String to = upgraded.result().attribute("validate-with", "");
    terminal
        .err()
        .println(
            upgraded.isChanged()
                ? "from " + from + " to " + to + ": " + upgraded.changes().size() + " changes"
                : "nothing to do: it is of " + from);
  }

  static void write(Path file, String cib) throws AdminException {
    try {
      PrivateFiles.write(file, cib);
    } catch (IOException e) {
      throw new AdminException(Kind.ERROR, "cannot write " + file + ": " + e, "Name another file.");
    }
  }
}

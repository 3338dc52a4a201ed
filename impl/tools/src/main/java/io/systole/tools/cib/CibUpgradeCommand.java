package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.cib.upgrade.CibUpgradeResult;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole cib upgrade}: brings the cluster's configuration to the newest schema. */
final class CibUpgradeCommand implements Command {

  private static final Option DRY_RUN =
      CommandOptions.flag("dry-run", "Tell what would change, and change nothing.");

  private static final Option KEEP =
      CommandOptions.value(
          "keep", "FILE", "Where the original is kept (default: cib-VERSION.xml in this folder).");

  @Override
  public Usage usage() {
    return new Usage("cib upgrade", "", "Bring the configuration to the newest schema")
        .description(
            "Every change is told. The original is kept in a file, which 'systole cib replace'"
                + " takes back. Nothing is changed if the configuration has changed in the"
                + " meantime.")
        .example("--dry-run", "tells what would change")
        .example("--keep before.xml", "upgrades, and keeps the old")
        .option(DRY_RUN)
        .option(KEEP);
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    CibAccess access = context.cib();
    Element cib = access.query("");
    CibUpgradeResult upgraded = CibUpgrades.upgrade("the cluster's CIB", cib);
    CibUpgrades.report(upgraded, context.terminal());
    if (upgraded.isChanged() && line.hasOption("dry-run")) {
      Element edit = Element.of("replace", "section", "").plus(upgraded.result());
      return ChangeOutput.preview(
          context, target -> target.access().change(Element.of("change").plus(edit)));
    }
    if (!upgraded.isChanged()) {
      return ExitCode.OK;
    }
    String version = version(cib);
    Path kept = Path.of(line.getOptionValue("keep", "cib-" + version + ".xml"));
    if (Files.exists(kept)) {
      throw AdminException.usage(
          kept + " is there already, and is not overwritten", "Name another file with --keep.");
    }
    CibUpgrades.write(kept, Xml.writeIndented(cib));
    Element change =
        // Require an unchanged configuration. The final ".0" matches any number of status changes.
        Element.of("change", "if-version", configuration(cib) + ".0")
            .plus(Element.of("replace", "section", "").plus(upgraded.result()));
    Element changed = access.change(change);
    context.terminal().line("version " + changed.attribute("version", "unknown"));
    context.terminal().line("the original is kept in " + kept);
    return ExitCode.OK;
  }

  private static String version(Element cib) {
    return configuration(cib) + "." + cib.attribute("num_updates", "0");
  }

  private static String configuration(Element cib) {
    return cib.attribute("admin_epoch", "0") + "." + cib.attribute("epoch", "0");
  }
}

package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.admin.InputFiles;
import io.systole.cib.upgrade.CibUpgrade;
import io.systole.cib.upgrade.CibUpgradeResult;
import io.systole.cib.upgrade.UpgradeRefused;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.xml.XmlException;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole upgrade FILE}: brings a configuration in a file to the newest schema. */
public final class CibFileUpgradeCommand implements Command {

  private static final Option OUTPUT =
      CommandOptions.value(
          'o', "output", "FILE", "Write the result there (default: standard output).");

  @Override
  public Usage usage() {
    return new Usage("upgrade", "FILE", "Bring a configuration in a file to the newest schema")
        .description(
            "The result is written to standard output, or to the file that --output names; what was"
                + " changed is told on standard error. Comments stay, but for those in what is"
                + " dropped. FILE itself is left as it is. FILE may be - for standard input.")
        .example("cib.xml > new.xml", "upgrades a file")
        .exampleLine("systole cib query | systole upgrade - > /dev/null", "tells what would change")
        .option(OUTPUT);
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String file = context.oneArgument(line, "FILE");
    CibUpgradeResult upgraded = upgraded(file);
    CibUpgrades.report(upgraded, context.terminal());
    String output = line.getOptionValue("output");
    if (output == null) {
      context.terminal().document(upgraded.text());
    } else if (output.equals(file)) {
      throw AdminException.usage(
          "--output would overwrite the original", "Name another file with --output.");
    } else {
      CibUpgrades.write(Path.of(output), upgraded.text());
    }
    return ExitCode.OK;
  }

  private static CibUpgradeResult upgraded(String file) throws AdminException {
    byte[] document = InputFiles.bytes(file);
    try {
      return CibUpgrade.shared().upgrade(document);
    } catch (XmlException e) {
      throw CibCommands.malformed(file, e);
    } catch (UpgradeRefused e) {
      throw CibUpgrades.refused(file.equals("-") ? "standard input" : file, e);
    }
  }
}

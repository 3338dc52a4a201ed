package io.systole.tools.cib;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.status.ConfigurationLog;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code systole cib revert}: goes back to an earlier configuration. */
final class CibHistoryCommands {

  private CibHistoryCommands() {}

  static ImmutableList<Command> all() {
    return ImmutableList.of(new Revert());
  }

  private static final class Revert implements Command {
    private static final Option DRY_RUN =
        Option.builder()
            .longOpt("dry-run")
            .desc("Check the change and say what would come of it, but do not make it.")
            .get();

    @Override
    public Usage usage() {
      return new Usage(
          "cib revert",
          "NUMBER",
          "Go back to a configuration that there has been",
          "The configuration becomes what it was, as a change of its own: the version rises, and"
              + " the status stays. It is refused if somebody changes the configuration meanwhile.",
          ImmutableList.of(
              new Example("systole cib revert 7", "makes entry 7 the configuration again"),
              new Example("systole cib revert 7 --dry-run", "says what would come of it")),
          new Options().addOption(DRY_RUN));
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      Element then = ConfigurationLog.revision(context, context.oneArgument(line, "NUMBER")).cib();
      Element now =
          context.cluster().query(Element.of("query", "section", "", "children", "false"));
      Element.Builder change =
          Element.builder("change").attribute("if-version", configurationOf(now));
      if (line.hasOption("dry-run")) {
        change.attribute("dry-run", "true");
      }
      change.child(Element.of("replace", "section", "").plus(newAs(now, then)));
      Element changed = context.cluster().change(change.build());
      context.terminal().line(said(now, changed, line.hasOption("dry-run")));
      return ExitCode.OK;
    }

    /** Returns the old CIB with the current version. The change itself then raises the version. */
    private static Element newAs(Element now, Element then) {
      return then.with("admin_epoch", now.attribute("admin_epoch", "0"))
          .with("epoch", now.attribute("epoch", "0"))
          .with("num_updates", now.attribute("num_updates", "0"));
    }

    private static String said(Element now, Element changed, boolean dryRun) {
      String version = changed.attribute("version", "unknown");
      if (version.startsWith(prefix(now))) {
        return "version " + version + ": that is the configuration already";
      }
      return (dryRun ? "would be version " : "version ") + version;
    }

    /** The version with num_updates 0: changes of the status meanwhile do not matter. */
    private static String configurationOf(Element cib) {
      return prefix(cib) + "0";
    }

    private static String prefix(Element cib) {
      return cib.attribute("admin_epoch", "0") + "." + cib.attribute("epoch", "0") + ".";
    }
  }
}

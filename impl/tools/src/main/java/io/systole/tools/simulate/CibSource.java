package io.systole.tools.simulate;

import io.systole.admin.AdminException;
import io.systole.admin.cib.SavedCib;
import io.systole.scheduler.state.Origin;
import io.systole.tools.command.Context;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;

/** Reads a CIB from a file, standard input or the running cluster. */
public final class CibSource {

  private CibSource() {}

  /** The CIB that {@code -x}, {@code -p} or {@code -L} selects; by default the live CIB. */
  static Element of(Context context, CommandLine line) throws AdminException {
    if (line.hasOption("xml-file")) {
      return SavedCib.read(line.getOptionValue("xml-file"));
    }
    return line.hasOption("xml-pipe") ? SavedCib.read("-") : live(context);
  }

  /** Whether the options select a saved CIB or the live CIB. */
  public static Origin origin(CommandLine line) {
    boolean saved =
        line.hasOption("xml-file") || line.hasOption("xml-pipe") || line.hasOption("cib");
    return saved ? Origin.SAVED : Origin.LIVE;
  }

  /** The CIB in the file that {@code --cib} names; by default the live CIB. */
  public static Element named(Context context, CommandLine line) throws AdminException {
    return line.hasOption("cib") ? SavedCib.read(line.getOptionValue("cib")) : live(context);
  }

  private static Element live(Context context) throws AdminException {
    return context.cib().query("");
  }
}

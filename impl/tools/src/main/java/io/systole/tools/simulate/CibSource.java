package io.systole.tools.simulate;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.cib.Finding;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.schema.GrammarName;
import io.systole.scheduler.Origin;
import io.systole.tools.Context;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** Where a CIB comes from: a file, standard input, or the running cluster. */
public final class CibSource {

  private CibSource() {}

  /** The CIB that {@code -x}, {@code -p} or {@code -L} names; without any, the cluster's. */
  static Element of(Context context, CommandLine line) throws AdminException {
    if (line.hasOption("xml-file")) {
      return file(line.getOptionValue("xml-file"));
    }
    return line.hasOption("xml-pipe") ? file("-") : live(context);
  }

  /**
   * Why a CIB is refused that is valid neither by its own schema nor by a later one: the scheduler
   * would pass over what it does not know, and its plan would mislead.
   */
  public static Optional<String> refusal(Element document) throws AdminException {
    if (!document.is("cib")) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "<" + document.name() + "> is no CIB",
          "Give all that cibadmin --query prints.");
    }
    CibSchemas schemas = CibSchemas.shared();
    Element configured =
        document.withoutChildren(child -> child.is("status")).plus(Element.of("status"));
    Optional<Finding> error =
        schemas.judge(configured).stream().filter(Finding::isError).findFirst();
    if (error.isPresent()
        && CibSchemas.nameOf(document).stream()
            .flatMap(
                own -> Arrays.stream(GrammarName.values()).filter(name -> name.compareTo(own) > 0))
            .noneMatch(later -> schemas.accepts(configured, later))) {
      String schema = document.attribute("validate-with", "");
      String fault = "Relax-NG validity error : " + error.get();
      return Optional.of(
          GrammarName.of(schema).isEmpty()
              ? fault
              : lenientFormat(
                  "%s\nCannot upgrade configuration (claiming %s schema) to"
                      + " at least %s because it does not validate with any schema from %s to the"
                      + " latest",
                  fault, schema, GrammarName.newest().text(), schema));
    }
    return Optional.empty();
  }

  /** Where the CIB comes from that the options name. */
  public static Origin origin(CommandLine line) {
    boolean saved =
        line.hasOption("xml-file") || line.hasOption("xml-pipe") || line.hasOption("cib");
    return saved ? Origin.SAVED : Origin.LIVE;
  }

  /** The CIB of the file that {@code --cib} names; without it, the cluster's. */
  public static Element named(Context context, CommandLine line) throws AdminException {
    return line.hasOption("cib") ? file(line.getOptionValue("cib")) : live(context);
  }

  /** The document in a file, or on standard input where the file is {@code -}. */
  public static Element file(String file) throws AdminException {
    String name = file.equals("-") ? "standard input" : "'" + file + "'";
    try {
      return InputFiles.document(file);
    } catch (XmlException e) {
      throw new AdminException(
          Kind.NO_INPUT, name + " is not well-formed: " + e.getMessage(), "Mend the document.");
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT,
          name + " cannot be read: " + InputFiles.reason(e),
          "Name a file, or - for input.");
    }
  }

  private static Element live(Context context) throws AdminException {
    return context.cib().query("");
  }
}

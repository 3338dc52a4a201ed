package io.systole.admin.cib;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.cib.Finding;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.schema.GrammarName;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/** Reads and checks a CIB, or a part of a CIB, that is saved in a file. */
public final class SavedCib {

  private SavedCib() {}

  /** The CIB's {@code execution-date}, or else the current time, in seconds since 1970. */
  public static long now(Element cib) {
    long own = Values.leadingNumber(cib.attribute("execution-date", "")).orElse(0);
    return own != 0 ? own : Instant.now().getEpochSecond();
  }

  /** The document in a file, or on standard input where the file is {@code -}. */
  public static Element read(String file) throws AdminException {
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

  /**
   * Returns an error text if a CIB fits neither its own schema nor a later schema. The scheduler
   * would skip the unknown parts of such a CIB, and make a misleading plan.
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
}

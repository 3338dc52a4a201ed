package io.systole.admin.verify;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.admin.InputFiles;
import io.systole.cib.Finding;
import io.systole.cib.check.ConfigurationLinter;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of verifying one file.
 *
 * @param file the file name as given, or {@code -} for standard input
 * @param schema the schema that the document names; empty if the document could not be read
 * @param findings the problems in document order, then those that Pacemaker does not report
 */
public record Verdict(String file, String schema, ImmutableList<Finding> findings) {

  /** Verifies a file. A failure to read or parse the file is reported as a finding. */
  public static Verdict of(String file, boolean schemaOnly) {
    try (InputStream in = InputFiles.open(file)) {
      Element document = Xml.parse(in, XmlLimits.FILE);
      Verdict verdict = of(file, document, schemaOnly);
      return schemaOnly ? verdict : verdict.withHints(document);
    } catch (XmlException e) {
      return unreadable(file, e.line(), e.column(), e.reason(), "mend the XML first");
    } catch (IOException e) {
      return unreadable(
          file, 0, 0, "it can't be read: " + InputFiles.reason(e), "name a file that is there");
    }
  }

  public static Verdict of(String file, Element document, boolean schemaOnly) {
    String schema = document.attribute("validate-with", "");
    ImmutableList<Finding> byGrammar = CibSchemas.shared().judge(document);
    if (schemaOnly || byGrammar.stream().anyMatch(Finding::isError)) {
      // The other checks need a valid CIB.
      return new Verdict(file, schema, byGrammar);
    }
    return new Verdict(
        file,
        schema,
        ImmutableList.<Finding>builder().addAll(byGrammar).addAll(lint(document)).build());
  }

  /** Adds Systole's extra checks, such as for ordering loops, which {@code crm_verify} lacks. */
  private Verdict withHints(Element document) {
    List<Finding> loops =
        hasErrors() && of(file, document, true).hasErrors()
            ? List.of()
            : OrderingLoops.in(InMemoryCibUpgrade.of(document));
    return new Verdict(
        file,
        schema,
        ImmutableList.copyOf(
            Iterables.concat(
                findings, loops, ConfigurationLinter.hints(document, ZoneId.systemDefault()))));
  }

  /** Upgrades a configuration and checks it. Findings keep their original line numbers. */
  private static List<Finding> lint(Element document) {
    List<Finding> written = ConfigurationLinter.check(document);
    Element effective = InMemoryCibUpgrade.of(document);
    if (effective.equals(document)) {
      return written;
    }
    return Stream.concat(
            CibSchemas.shared().judge(effective).stream(),
            ConfigurationLinter.check(effective).stream())
        .map(found ->
            written.stream()
                .filter(
                    own -> own.where().equals(found.where()) && own.reason().equals(found.reason()))
                .findFirst()
                .orElse(
                    new Finding(
                        found.severity(),
                        0,
                        0,
                        found.where(),
                        found.reason() + " (after the upgrade of its schema)",
                        found.remedy())))
        .toList();
  }

  private static Verdict unreadable(
      String file, int line, int column, String reason, String remedy) {
    Finding finding =
        new Finding(Finding.Severity.ERROR, line, column, "the document", reason, remedy);
    return new Verdict(file, "", ImmutableList.of(finding));
  }

  public boolean hasErrors() {
    return findings.stream().anyMatch(Finding::isError);
  }

  public long errors() {
    return findings.stream().filter(Finding::isError).count();
  }

  public long warnings() {
    return findings.size() - errors();
  }
}

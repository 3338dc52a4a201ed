package io.systole.cib.schema;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Cib;
import io.systole.cib.Finding;
import io.systole.cib.edit.EditRefusalReason;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.StructureValidator;
import io.systole.cib.secrets.SecretNames;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses configuration changes that violate the grammar in the CIB's {@code validate-with}. The
 * status is not validated, since it belongs to the daemons that write it.
 */
public final class SchemaGuard {

  private SchemaGuard() {}

  /**
   * Turns an applied change into a refusal if the change adds errors to the configuration. Old
   * errors are tolerated, so that a CIB can be repaired in steps. A change to another grammar must
   * leave no errors. A new value must never contain {@code (hidden)}, the placeholder for a secret.
   */
  public static EditResult judged(Cib before, EditResult result) {
    return result instanceof EditResult.Applied applied
            && applied.kind() == EditResult.Kind.CONFIGURATION
        ? objection(before, applied.cib()).<EditResult>map(refused -> refused).orElse(result)
        : result;
  }

  private static Optional<EditResult.Refused> objection(Cib before, Cib after) {
    Optional<Element> masked = newPlaceholder(before.configuration(), after.configuration());
    if (masked.isPresent()) {
      return Optional.of(
          new EditResult.Refused(
              EditRefusalReason.INVALID,
              lenientFormat(
                  "<%s id=\"%s\"> has %s, the placeholder of a secret",
                  masked.get().name(), masked.get().id(), SecretNames.HIDDEN),
              "give the real value"));
    }
    // No grammar restricts the value of an nvpair, and most changes affect only such values.
    if (StructureValidator.onlyValuesDiffer(before, after)) {
      return Optional.empty();
    }
    ImmutableList<Finding> findings = errors(after);
    if (findings.isEmpty()) {
      return Optional.empty();
    }
    ImmutableSet<String> old =
        CibSchemas.nameOf(before.root()).equals(CibSchemas.nameOf(after.root()))
            ? errors(before).stream().map(SchemaGuard::words).collect(ImmutableSet.toImmutableSet())
            : ImmutableSet.of();
    ImmutableList<Finding> added =
        findings.stream()
            .filter(finding -> !old.contains(words(finding)))
            .collect(ImmutableList.toImmutableList());
    return added.isEmpty() ? Optional.empty() : Optional.of(refused(added));
  }

  /** Finds a new value that contains "(hidden)", the text that outputs show instead of a secret. */
  private static Optional<Element> newPlaceholder(Element before, Element after) {
    return changed(before, after)
        .filter(one ->
            one.attributes().values().stream()
                .anyMatch(value -> value.contains(SecretNames.HIDDEN)))
        .filter(
            one -> before.descendants().noneMatch(old -> old.attributes().equals(one.attributes())))
        .findFirst();
  }

  /** The elements of {@code after} that differ from {@code before}, and possibly some others. */
  private static Stream<Element> changed(Element before, Element after) {
    return before.children().size() != after.children().size()
        ? after.descendants()
        : Stream.concat(
            Stream.of(after),
            before.differingChildren(after).stream()
                .flatMap(at -> changed(before.children().get(at), after.children().get(at))));
  }

  private static ImmutableList<Finding> errors(Cib cib) {
    return CibSchemas.shared().judge(cib.withoutStatus().root()).stream()
        .filter(Finding::isError)
        .collect(ImmutableList.toImmutableList());
  }

  private static EditResult.Refused refused(ImmutableList<Finding> added) {
    Finding first = added.getFirst();
    // An edit that arrives in a message has only one line, so "line 1" would not help.
    String line = first.line() <= 1 ? "" : lenientFormat("line %s: ", first.line());
    String more = added.size() == 1 ? "" : lenientFormat(" (and %s more)", added.size() - 1);
    return new EditResult.Refused(
        EditRefusalReason.INVALID, line + words(first) + more, first.remedy());
  }

  /** A finding without its line number, which depends on the formatting of the document. */
  private static String words(Finding finding) {
    return finding.where() + ": " + finding.reason();
  }
}

package io.systole.admin.edits;

import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.operations;
import static io.systole.admin.Requests.options;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.Requests.settings;
import static io.systole.admin.Requests.words;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.cib.NameValueArguments;
import io.systole.cib.options.SetKind;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit names the command that has its effect. */
final class CommandLinesTest {

  @Test
  void eachOptionIsWritten() throws Exception {
    assertEquals(
        List.of(
            "resource update a x=1 --op stop --add-op monitor interval=5 --remove-op start --force",
            "resource create a ocf:test:plain --group g --after b --bare --force",
            "resource clone a --name k --promotable",
            "constraint add colocation a b",
            "constraint add order a b c",
            "fence-level delete n.* --pattern",
            "options set a=1"),
        Stream.of(
                new UpdateResource(
                    "a",
                    settings("x=1", "", "", "stop"),
                    operations("monitor interval=5"),
                    operations("start"),
                    true),
                new CreateResource(
                    "a",
                    AgentCatalog.parse("ocf:test:plain"),
                    settings("", "", "", ""),
                    Optional.of(GroupPosition.of("g", Optional.empty(), Optional.of("b"))),
                    ImmutableSet.of(CreateResource.Flag.FORCE, CreateResource.Flag.BARE)),
                new CloneResource("a", Optional.of("k"), true, pairs("")),
                constraint("colocation", "a b", ""),
                constraint("order", "a b c", ""),
                new DeleteFenceLevels(new LevelTarget("n.*", true), Optional.empty()),
                options("a=1"))
            .map(edit -> String.join(" ", edit.words()))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "a with b, a b",
    "a with, a with",
    "with a b, with a b",
    "a b c, a b c",
    "a on b then c, a b c"
  })
  void aFillerStandsBetweenTwoSubjects(String given, String subjects) {
    assertEquals(words(subjects), AddConstraint.withoutFillers(words(given)));
  }

  @Test
  void aPlaceInAGroupHasOneNeighbour() throws Exception {
    assertThrows(
        AdminException.class, () -> GroupPosition.of("g", Optional.of("a"), Optional.of("b")));
    assertEquals(
        Optional.of("a"), GroupPosition.of("g", Optional.of("a"), Optional.empty()).before());
  }

  @Test
  void anUnknownKindOfConstraintIsRefused() {
    assertTrue(
        assertThrows(AdminException.class, () -> AddConstraint.Type.named("ordr"))
            .remedy()
            .contains("order"));
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', '', '', true",
    "a=1, '', '', '', false",
    "'', a=1, '', '', false",
    "'', '', a=1, '', false",
    "'', '', '', stop, false"
  })
  void eachKindOfSettingCounts(ArgumentsAccessor row) throws Exception {
    List<String> cells = row.toList().stream().map(String::valueOf).toList();
    assertEquals(
        row.getBoolean(4),
        settings(cells.get(0), cells.get(1), cells.get(2), cells.get(3)).isEmpty());
  }

  @Test
  void onlyNamedPairsWithoutAConditionAreSpelledOut() throws Exception {
    Element owner =
        ShortXml.xml(
            "<p id='a'><params x='1'>"
                + ShortXml.LATER
                + "</params><params y='2'><nvpair id-ref='v'/></params><params y='3'/></p>");
    assertEquals(pairs("y=2"), NameValueArguments.of(owner, SetKind.PARAMETERS));
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', '', true",
    "stop, '', '', false",
    "'', stop, '', false",
    "'', '', stop, false"
  })
  void anUpdateWithAnyOperationIsNotEmpty(String set, String added, String removed, boolean empty)
      throws Exception {
    assertEquals(
        empty,
        new UpdateResource(
                "a", settings("", "", "", set), operations(added), operations(removed), false)
            .isEmpty());
  }
}

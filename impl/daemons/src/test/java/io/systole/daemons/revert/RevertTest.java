package io.systole.daemons.revert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.configuration.PendingRevert;
import io.systole.cib.configuration.SettingAuthors;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.EditResult;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.PlayedRole;
import io.systole.node.journal.ClusterEvent.RevertDecided;
import io.systole.node.journal.ClusterEvent.RevertOutcome;
import io.systole.node.journal.EventJournal;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RevertTest {

  /** The resource {@code db} runs nowhere. */
  private static final PendingRevert ORDER = new PendingRevert(1, ImmutableList.of("db"));

  private final List<String> cleared = new ArrayList<>();
  private final List<Cib> history = new ArrayList<>();
  private boolean interrupted;

  @BeforeEach
  void begin() throws Exception {
    Element db = Xml.parse("<primitive id='db' class='ocf' provider='test' type='spy'/>");
    history.add(Cib.empty());
    change(List.of(new CibEdit.Create("resources", db)));
  }

  @Test
  void aChangeIsUndoneAndTheValuesOfAgentsStay() throws Exception {
    apply(ORDER, "bad");
    Element set =
        Element.of("cluster_property_set", "id", "mysql")
            .plus(Element.of("nvpair", "id", "info", "name", "db_REPL_INFO", "value", "n1"));
    change(List.of(new CibEdit.Create("crm_config", set)));
    assertEquals(Optional.of(RevertOutcome.REVERTED), attempt(ORDER, false));
    assertEquals(List.of("mysql", "info", "db"), ids());
    assertEquals(List.of("db"), cleared);
  }

  /** Without its {@code on-fail} the failed stop would have the node fenced. */
  @ParameterizedTest
  @CsvSource({"stop, 1, 0", "stop, 0, 1", "start, 0, 1"})
  void onlyTheIgnoredFailureOfARemovedResourceIsErased(String last, int status, int histories)
      throws Exception {
    change(List.of(new CibEdit.Create("nodes", Element.of("node", "id", "1", "uname", "n1"))));
    Element added =
        Xml.parse(
            """
            <primitive id='new' class='ocf' provider='test' type='spy'><operations>
            <op id='new-stop' name='stop' interval='0' on-fail='ignore'/></operations></primitive>
            """);
    change(
        ImmutableList.<CibEdit>builder()
            .add(new CibEdit.Create("resources", added))
            .addAll(ORDER.edits())
            .build());
    Element state =
        Xml.parse(
            """
            <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
            <lrm id='1'><lrm_resources><lrm_resource id='new' class='ocf' provider='test' type='spy'>
            <lrm_rsc_op id='new_last_0' operation='%s' interval='0' call-id='1' rc-code='%d' op-status='0' transition-key='1:1:0:dc'/>
            </lrm_resource></lrm_resources></lrm></node_state>
            """
                .formatted(last, status));
    change(List.of(new CibEdit.Create("status", state)));
    // The CIB manager's history has one entry for each configuration.
    history.remove(history.size() - 2);
    assertEquals(Optional.of(RevertOutcome.REVERTED), attempt(ORDER, false));
    assertEquals(
        histories,
        history.getLast().root().descendants().filter(one -> one.is("lrm_resource")).count());
  }

  @Test
  void aHealthyChangeStays() throws Exception {
    PendingRevert order = new PendingRevert(1, ImmutableList.of());
    apply(order, "good");
    assertEquals(Optional.of(RevertOutcome.KEPT), attempt(order, false));
    assertEquals(List.of("db", "good"), ids());
    assertEquals(Optional.empty(), attempt(order, true));
  }

  @Test
  void aPartThatComesBackIsAnAdministratorsWhateverItsName() throws Exception {
    Element set =
        Element.of("cluster_property_set", "id", "own")
            .plus(Element.of("nvpair", "id", "note", "name", "hana_note", "value", "1"));
    change(List.of(new CibEdit.Create("crm_config", set)));
    record(Optional.of(Author.Simple.ADMINISTRATOR));
    Element exported = ConfigurationFile.exported(history.getLast().root());
    change(
        ImmutableList.<CibEdit>builder()
            .add(new CibEdit.Replace("crm_config", Element.of("crm_config")))
            .addAll(ORDER.edits())
            .build());
    assertEquals(Optional.of(RevertOutcome.REVERTED), attempt(ORDER, false));
    record(Optional.empty());
    assertEquals(exported, ConfigurationFile.exported(history.getLast().root()));
  }

  /** Records the author of the last change. */
  private void record(Optional<Author> author) throws IOException {
    change(
        SettingAuthors.edits(
            history.get(history.size() - 2).root(), history.getLast().root(), author));
  }

  @Test
  void aRunningCommandPostponesTheRevert() throws Exception {
    apply(ORDER, "bad");
    change(List.of(location("cli-restart-db")));
    record(Optional.of(new Author.Command("n1", "1", "")));
    assertEquals(Optional.empty(), attempt(ORDER, true));
    assertEquals(Optional.of(ORDER), PendingRevert.of(history.getLast().root()));
  }

  @ParameterizedTest
  @CsvSource({"true, stop, 0, ", "true, start, 1, REVERTED", "false, stop, 0, REVERTED"})
  void theStartAfterACommandsStopIsAwaitedUnlessItFails(
      boolean byCommand, String last, int status, RevertOutcome outcome) throws Exception {
    Element options =
        Xml.parse(
            "<cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set>");
    Element state =
        Xml.parse(
            """
            <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
            <lrm id='1'><lrm_resources><lrm_resource id='db' class='ocf' provider='test' type='spy'>
            <lrm_rsc_op id='db_last_0' operation='%s' interval='0' call-id='1' rc-code='%d' op-status='0' transition-key='1:1:0:dc'/>
            </lrm_resource></lrm_resources></lrm></node_state>
            """
                .formatted(last, status));
    change(
        List.of(
            new CibEdit.Create("crm_config", options),
            new CibEdit.Create("nodes", Element.of("node", "id", "1", "uname", "n1")),
            new CibEdit.Modify("", Element.of("cib", "have-quorum", "1"), false),
            new CibEdit.Create("status", state)));
    apply(ORDER, "good");
    interrupted = byCommand;
    assertEquals(Optional.ofNullable(outcome), attempt(ORDER, false));
  }

  @Test
  void aLaterChangeIsNotUndone() throws Exception {
    apply(ORDER, "bad");
    change(List.of(location("later")));
    assertEquals(Optional.of(RevertOutcome.SUPERSEDED), attempt(ORDER, false));
    assertEquals(List.of("db", "bad", "later"), ids());
  }

  @Test
  void anOrderThatIsStoredAgainUndoesNoEarlierChange() throws Exception {
    apply(ORDER, "earlier");
    change(List.of(PendingRevert.removal()));
    change(ORDER.edits());
    assertEquals(Optional.of(RevertOutcome.REVERTED), attempt(ORDER, false));
    assertEquals(List.of("db", "earlier"), ids());
  }

  @Test
  void aNodeWithAGapInItsHistoryLeavesItToOthersAndUndoesNothing() throws Exception {
    apply(ORDER, "earlier");
    change(List.of(PendingRevert.removal()));
    change(ORDER.edits());
    history.remove(history.size() - 2);
    assertEquals(Optional.empty(), attempt(ORDER, false));
    assertEquals(Optional.of(RevertOutcome.NO_HISTORY), attempt(ORDER, true));
    assertEquals(List.of("db", "earlier"), ids());
  }

  @Test
  void aChangeThatOvertakesTheAttemptWins() throws Exception {
    apply(ORDER, "bad");
    RevertAttempt overtaken =
        new RevertAttempt(
            request -> {
              if (request.is("change")) {
                change(List.of(location("first")));
              }
              return answer(request);
            },
            (_, _) -> {});
    assertThrows(IOException.class, () -> overtaken.run(ORDER, false, false));
    assertEquals(Optional.of(ORDER), PendingRevert.of(history.getLast().root()));
  }

  @Test
  void aMemberActsAfterTheDcAndRepeatsUntilTheOrderIsGone(@TempDir Path folder) throws Exception {
    ManualNode node = new ManualNode(folder, NodeSettings.engine(2));
    PlayedRole cib = node.played("cib");
    cib.refuses("query", "no-quorum");
    try (RevertDeadlineTimer watch =
        new RevertDeadlineTimer(node, EventJournal.NONE, () -> false)) {
      watch.cibChanged(history.getLast());
      apply(new PendingRevert(node.nowMillis() / 1000 + 60, ImmutableList.of("db")), "bad");
      watch.cibChanged(history.getLast());
      node.driver().pass(Duration.ofSeconds(63));
      assertEquals(0, cib.asked("query"));
      node.driver().pass(Duration.ofSeconds(2));
      node.driver().until(() -> !node.logged("handled later").isEmpty());
      node.driver().pass(Duration.ofSeconds(5));
      node.driver().until(() -> cib.asked("query") == 2);
      watch.cibChanged(history.getFirst());
      node.driver().pass(Duration.ofMinutes(5));
      assertEquals(2, cib.asked("query"));
    }
  }

  private Optional<RevertOutcome> attempt(PendingRevert order, boolean lastResort)
      throws Exception {
    return new RevertAttempt(this::answer, (_, down) -> cleared.addAll(down))
        .run(order, lastResort, interrupted)
        .map(RevertDecided::outcome);
  }

  private Element answer(Element request) throws IOException {
    if (request.is("query")) {
      return history.getLast().root();
    }
    if (request.has("number")) {
      return Element.of("entry")
          .plus(history.get(Integer.parseInt(request.attribute("number", ""))).root());
    }
    if (request.is("history")) {
      return Element.of("cib-history")
          .withChildren(
              IntStream.range(0, history.size())
                  .mapToObj(at ->
                      Element.of(
                          "entry", "number", "" + at, "version", "" + history.get(at).version()))
                  .toList()
                  .reversed());
    }
    try {
      commit(CibEditCodec.readChange(request));
      return Element.of("changed");
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  private void apply(PendingRevert order, String constraint) throws IOException {
    change(
        ImmutableList.<CibEdit>builder().add(location(constraint)).addAll(order.edits()).build());
  }

  private void change(List<CibEdit> edits) throws IOException {
    commit(CibChange.of(ImmutableList.copyOf(edits)));
  }

  private void commit(CibChange change) throws IOException {
    switch (change.applyTo(history.getLast())) {
      case EditResult.Applied applied -> history.add(applied.cib());
      case EditResult.Refused refused -> throw new IOException(refused.reason());
    }
  }

  private static CibEdit location(String id) {
    return new CibEdit.Create(
        "constraints",
        Element.of("rsc_location", "id", id, "rsc", "db", "node", "n1", "score", "1"));
  }

  private List<String> ids() {
    return history
        .getLast()
        .configuration()
        .descendants()
        .map(Element::id)
        .filter(id -> !id.isEmpty())
        .toList();
  }

  @Test
  void aLaterChangeRemovesTheOrderAtOnceButARestartDoesNot() throws Exception {
    apply(ORDER, "bad");
    Cib applied = history.getLast();
    RevertAttempt attempt = new RevertAttempt(this::answer, (_, down) -> cleared.addAll(down));
    change(List.of(location("cli-restart-db")));
    assertEquals(Optional.empty(), attempt.dropIfCancelled(ORDER, applied));
    change(List.of(location("later")));
    assertEquals(
        Optional.of(RevertOutcome.SUPERSEDED),
        attempt.dropIfCancelled(ORDER, applied).map(RevertDecided::outcome));
    assertEquals(Optional.empty(), PendingRevert.of(history.getLast().root()));
    assertEquals(List.of(), cleared);
  }

  @ParameterizedTest
  @CsvSource({
    "100, web, stop, 1, 2",
    "101, web, stop, 0, 0",
    "101, db, stop, 1, 2",
    "100, web, start, 0, 2"
  })
  void failuresSinceTheChangeAreForgotten(
      long since, String down, String last, int histories, int attributes) throws Exception {
    change(
        List.of(
            new CibEdit.Create("nodes", Element.of("node", "id", "1", "uname", "n1")),
            new CibEdit.Create(
                "status",
                Xml.parse(
                    """
                    <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
                    <transient_attributes id='1'><instance_attributes id='s'><nvpair id='a' name='site' value='200'/>
                    <nvpair id='b' name='fail-count-db#start_0' value='1'/><nvpair id='c' name='last-failure-db#start_0' value='100'/>
                    </instance_attributes></transient_attributes>
                    <lrm id='1'><lrm_resources><lrm_resource id='db' class='ocf' provider='test' type='spy'>
                    <lrm_rsc_op id='db_last_0' operation='%s' interval='0' call-id='1' rc-code='0' op-status='0' transition-key='1:1:0:dc'/>
                    </lrm_resource></lrm_resources></lrm></node_state>
                    """
                        .formatted(last)))));
    new FailureCleanupAfterRevert(
            this::answer,
            request -> {
              cleared.add(request.attribute("name", ""));
              return request;
            })
        .clear(Instant.ofEpochSecond(since), List.of(down));
    assertEquals(attributes, cleared.size());
    assertEquals(
        1 - histories,
        history.getLast().root().descendants().filter(one -> one.is("lrm_resource")).count());
  }
}

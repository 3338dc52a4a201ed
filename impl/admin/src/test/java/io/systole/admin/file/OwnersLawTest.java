package io.systole.admin.file;

import static io.systole.testing.cibs.ShortXml.xml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Action;
import io.systole.admin.edits.CloneResource;
import io.systole.admin.edits.RenameResource;
import io.systole.admin.edits.Ungroup;
import io.systole.admin.nodes.NodeActions;
import io.systole.cib.Author;
import io.systole.cib.configuration.ChangeUndo;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.testing.cibs.ShortXml;
import io.systole.testing.seeds.Cases;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Administrators and programs write drawn parts, and whole configurations are applied in between. A
 * table of the last writer of each part judges the result.
 */
final class OwnersLawTest {
  private static final String RESOURCES = "<p id='db'/><p id='web'/>";
  private static final String FENCE = "drbd-fence-by-handler-r0-mirror";
  private static final Author AGENT = new Author.Agent("db");

  private static final List<Slot> SLOTS =
      List.of(
          pair("nodes", "node id='1'", "instance_attributes", "site"),
          pair("nodes", "node id='1'", "instance_attributes", "db-host"),
          pair("nodes", "node id='1'", "instance_attributes", "backup-data-status"),
          pair("nodes", "node id='2'", "instance_attributes", "hana_note"),
          pair("nodes", "node id='2'", "utilization", "cpu"),
          pair("resources", "primitive id='db'", "utilization", "memory"),
          pair("resources", "primitive id='db'", "instance_attributes", "state"),
          pair("resources", "primitive id='web'", "meta_attributes", "priority"),
          pair("crm_config", "crm_config", "cluster_property_set", "leader"),
          new Slot(
              "near", "constraints", "<rsc_location id='near' rsc='db' node='n1' score='%s'/>"),
          new Slot(
              "far", "constraints", "<rsc_location id='far' rsc='web' node='n2' score='%s'/>"));

  private record Slot(String id, String section, String fragment) {}

  private record Value(int number, boolean ofProgram) {}

  private record Saved(Element cib, Map<String, Value> values) {}

  /** A cluster, and the values that it should have. */
  private static final class Model {
    final SimulatedCluster cluster = SimulatedCluster.saved(RESOURCES);
    final Map<String, Value> values = new TreeMap<>();
    final List<Saved> history = new ArrayList<>();
    int writes;

    void write(Slot slot, Author author) throws AdminException {
      OwnersLawTest.write(cluster, author, slot, ++writes);
      values.put(slot.id(), new Value(writes, !author.isAdministrator()));
    }

    void delete(Slot slot, Author author) throws AdminException {
      String name = slot.section().equals("constraints") ? "rsc_location" : "nvpair";
      change(
          cluster, author, new CibEdit.Delete(slot.section(), Element.of(name, "id", slot.id())));
      values.remove(slot.id());
    }

    /** A whole CIB has the values of programs too. One counts if an administrator has it now. */
    void apply(Saved saved, boolean whole) throws AdminException {
      Apply file = file(whole ? saved.cib() : ConfigurationFile.exported(saved.cib()));
      cluster.apply(file);
      for (Slot slot : SLOTS) {
        Value now = values.get(slot.id());
        Value then = saved.values().get(slot.id());
        if (now == null || !now.ofProgram()) {
          values.remove(slot.id());
          if (then != null && (!then.ofProgram() || (whole && now != null))) {
            values.put(slot.id(), new Value(then.number(), false));
          }
        }
      }
      assertFalse(cluster.apply(file).result().changes(), "a second run");
    }

    void check() {
      Element exported = ConfigurationFile.exported(cluster.root());
      for (Slot slot : SLOTS) {
        Optional<Value> value = Optional.ofNullable(values.get(slot.id()));
        assertEquals(value.map(Value::number), number(cluster.root(), slot), slot.id());
        assertEquals(
            value.filter(one -> !one.ofProgram()).map(Value::number),
            number(exported, slot),
            "the export of " + slot.id());
      }
      history.add(new Saved(cluster.root(), new TreeMap<>(values)));
    }
  }

  @Test
  void aWholeConfigurationChangesOnlyThePartsOfAdministrators() {
    Cases.check(
        25,
        400,
        random -> {
          Model model = new Model();
          model.check();
          for (int step = 0; step < 16; step++) {
            Slot slot = SLOTS.get(random.nextInt(SLOTS.size()));
            switch (random.nextInt(8)) {
              case 0, 1, 2 -> model.write(slot, Author.Simple.ADMINISTRATOR);
              case 3, 4 -> model.write(slot, program(random));
              case 5 ->
                  model.delete(slot, random.nextBoolean() ? AGENT : Author.Simple.ADMINISTRATOR);
              default ->
                  model.apply(
                      model.history.get(random.nextInt(model.history.size())),
                      random.nextBoolean());
            }
            model.check();
          }
        });
  }

  @Test
  void oneChangeIsTakenBackUnlessALaterOneHasAlteredItsPart() {
    Cases.check(
        40,
        600,
        random -> {
          Model model = new Model();
          List<Slot> written = new ArrayList<>();
          model.check();
          for (int step = 0; step < 8; step++) {
            written.add(SLOTS.get(random.nextInt(SLOTS.size())));
            model.write(written.getLast(), Author.Simple.ADMINISTRATOR);
            model.check();
          }
          int at = random.nextInt(written.size());
          Slot slot = written.get(at);
          Saved before = model.history.get(at);
          ChangeUndo undo =
              ChangeUndo.of(before.cib(), model.history.get(at + 1).cib(), model.cluster.root());
          assertEquals(written.lastIndexOf(slot) == at, undo.conflicts().isEmpty());
          if (undo.conflicts().isEmpty()) {
            model.cluster.apply(file(undo.cib()));
            model.values.compute(slot.id(), (id, _) -> before.values().get(id));
            model.check();
          }
        });
  }

  /** The constraint is known by its id, so also if a shell or an older version has written it. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <clone id='mirror'><p id='disk'/></clone> | mirror
          <clone id='other'><group id='g'><p id='disk'/></group></clone> | other
          <p id='web'/> |
          """)
  void theFenceConstraintOfDrbdStaysWithItsPrimitive(String resources, String subject)
      throws Exception {
    SimulatedCluster cluster = SimulatedCluster.saved("<clone id='mirror'><p id='disk'/></clone>");
    Element fence =
        xml("<rsc_location id='" + FENCE + "' rsc='mirror' node='n2' score='-INFINITY'/>");
    change(cluster, Author.Simple.SCRIPT, new CibEdit.Create("constraints", fence));
    Element duringTheBreak = cluster.root();
    assertFalse(cluster.commands().contains(FENCE));
    cluster.apply(file(ShortXml.cib(resources)));
    assertEquals(
        Optional.ofNullable(subject), cluster.find(FENCE).flatMap(one -> one.attribute("rsc")));
    assertEquals(subject != null, cluster.notices().contains(FENCE + " stays"));

    change(
        cluster,
        Author.Simple.SCRIPT,
        new CibEdit.Delete("constraints", Element.of("rsc_location")));
    cluster.apply(file(duringTheBreak));
    cluster.apply(file(duringTheBreak.with("epoch", "0")));
    assertEquals(Optional.empty(), cluster.find(FENCE));
  }

  @ParameterizedTest
  @CsvSource({
    "administrator, db-data-status, true",
    "administrator, master-db, false",
    "script, db-data-status, false",
    "script, hana_prd_site_srHook, false",
    "script, db-host, true",
    "script, backup-data-status, true",
    "agent web, site, false"
  })
  void onlyNamesThatHooksWriteAreNotAScriptsOwn(String author, String name, boolean exported)
      throws Exception {
    Model model = new Model();
    model.write(
        pair("nodes", "node id='1'", "instance_attributes", name),
        Author.parse(author).orElseThrow());
    assertEquals(exported, model.cluster.commands().contains(name));
  }

  @Test
  void aNewResourceDoesNotTakeTheAttributesThatBeginWithItsId() throws Exception {
    Model model = new Model();
    model.write(
        pair("nodes", "node id='1'", "instance_attributes", "mail-host"), Author.Simple.SCRIPT);
    change(
        model.cluster,
        Author.Simple.SCRIPT,
        new CibEdit.Create("resources", xml("<p id='mail'/>")));
    model.cluster.apply(file(ShortXml.cib(RESOURCES + "<p id='mail'/>").with("epoch", "0")));
    assertEquals(Optional.empty(), model.cluster.find("mail-host"));
  }

  @Test
  void aFileThatContradictsAnAgentIsNamed() throws Exception {
    Model model = new Model();
    model.write(SLOTS.get(5), Author.Simple.ADMINISTRATOR);
    Element file = ConfigurationFile.exported(model.cluster.root());
    Element before = model.cluster.root();
    model.write(SLOTS.get(5), AGENT);
    assertTrue(ConfigurationFile.same(before, model.cluster.root()), "cancels no pending revert");
    model.cluster.apply(file(file));
    model.cluster.noted(
        "the utilization memory of db keeps its present value, because the agent of db has");
  }

  static Stream<Action<?>> restructurings() {
    return Stream.of(
        new RenameResource("db", "base"),
        new RenameResource("g", "all"),
        new CloneResource("g", Optional.empty(), false, ImmutableMap.of()),
        new Ungroup("g"),
        file(ShortXml.cib("<group id='h'>" + RESOURCES + "</group>").with("epoch", "0")));
  }

  @ParameterizedTest
  @MethodSource("restructurings")
  void aPartThatFollowsItsResourceKeepsItsAuthor(Action<?> action) throws Exception {
    SimulatedCluster cluster = SimulatedCluster.saved("<group id='g'>" + RESOURCES + "</group>");
    write(cluster, AGENT, SLOTS.get(5), 1);
    for (String id : List.of("outdated", "cli-ban-g-on-n2")) {
      Element ban = xml("<rsc_location id='" + id + "' rsc='g' node='n2' score='-INFINITY'/>");
      change(cluster, AGENT, new CibEdit.Create("constraints", ban));
    }
    cluster.apply(action);
    cluster.exports("-memory", "-n2");
    assertTrue(cluster.configured().child("constraints").orElseThrow().children().size() >= 2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFileIsValidIfAnElementRefersToThePairOfAnAgent(boolean byPermission) throws Exception {
    String db = "<p id='db'><use id='primitiveiddbutilization'>%s</use></p>";
    String pair = "<nvpair id='memory' name='memory' value='0'/>";
    SimulatedCluster cluster =
        byPermission
            ? SimulatedCluster.saved(db.formatted(pair), ShortXml.acls("write memory"))
            : SimulatedCluster.saved(
                db.formatted(pair) + "<p id='web'><use><nvpair id-ref='memory'/></use></p>");
    write(cluster, AGENT, SLOTS.get(5), 1);
    Element exported = ConfigurationFile.exported(cluster.root());
    for (Element saved : List.of(exported, cluster.root())) {
      assertTrue(SimulatedCluster.saved("").apply(file(saved)).result().changes());
    }
    write(cluster, AGENT, SLOTS.get(5), 2);
    assertFalse(cluster.apply(file(exported)).result().changes());
  }

  @Test
  void aFileMayUseTheIdsOfAnAgentsPairAndSet() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.saved(RESOURCES);
    write(cluster, AGENT, SLOTS.get(5), 1);
    String set =
        "<use id='primitiveiddbutilization'><nvpair id='memory' name='cpu' value='2'/></use>";
    Apply file = file(ShortXml.cib("<p id='db'/><p id='web'>" + set + "</p>").with("epoch", "0"));
    cluster.apply(file);
    assertEquals("memory=1 cpu=2", cluster.values("db") + " " + cluster.values("web"));
    assertFalse(cluster.apply(file).result().changes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aUserWhoCannotReadTheAuthorOfAPartAppliesNoFile(boolean readsRecord) throws Exception {
    String record = readsRecord ? "read //*[@id='systole-authors']" : "read /cib";
    SimulatedCluster cluster =
        SimulatedCluster.saved(RESOURCES, ShortXml.acls("write /cib", "deny //crm_config", record));
    Apply file = file(ConfigurationFile.exported(cluster.asAlice().cib().query("")));
    assertFalse(cluster.apply(file).result().changes());
    write(cluster, AGENT, SLOTS.get(9), 1);
    if (readsRecord) {
      assertFalse(cluster.apply(file).result().changes());
    } else {
      cluster.refuses(file, "systole-authors");
    }
  }

  @ParameterizedTest
  @CsvSource({"'', a, ab", "ab, b, ''"})
  void noPairIsTakenOutOfItsRule(String before, String after, String now) {
    assertEquals(
        List.of("instance_attributes s"),
        ChangeUndo.of(ruled(before), ruled(after), ruled(now)).conflicts());
  }

  /** Each letter is the name of a parameter in a set with a rule. */
  private static Element ruled(String names) {
    String pairs = names.replaceAll("[a-z]", "<nvpair id='$0' name='$0' value='1'/>");
    String set = names.isEmpty() ? "" : "<params id='s'>ON_N1" + pairs + "</params>";
    return ShortXml.cib("<p id='db'>" + set + "</p>");
  }

  @Test
  void aSummaryIsOneLine() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.saved(RESOURCES);
    Element after = NodeActions.withAttribute(cluster.root(), "n1", "a\nb", "1");
    assertEquals(
        "~ node n1: attribute a b", ConfigurationDiff.between(cluster.root(), after).summary());
  }

  private static void write(SimulatedCluster cluster, Author author, Slot slot, int value)
      throws AdminException {
    Element fragment = ShortXml.parse(slot.fragment().formatted(value));
    change(cluster, author, new CibEdit.Modify(slot.section(), fragment, true));
  }

  private static Author program(Random random) {
    return random.nextBoolean() ? new Author.Program("DRBD") : AGENT;
  }

  private static Slot pair(String section, String holder, String set, String name) {
    String tag = holder.replaceAll(" .*", "");
    String setId = (holder + set).replaceAll("\\W", "");
    return new Slot(
        name,
        section,
        "<%s><%s id='%s'><nvpair id='%s' name='%s' value='%%s'/></%s></%s>"
            .formatted(holder, set, setId, name, name, set, tag));
  }

  private static Optional<Integer> number(Element cib, Slot slot) {
    return cib.descendants()
        .filter(one -> one.id().equals(slot.id()))
        .map(one -> Integer.valueOf(one.attribute("value", one.attribute("score", ""))))
        .findFirst();
  }

  private static void change(SimulatedCluster cluster, Author author, CibEdit edit)
      throws AdminException {
    Element _ = cluster.cib().change(CibEditCodec.write(CibChange.of(edit).from(author)));
  }

  private static Apply file(Element cib) {
    return new Apply(_ -> cib, Optional.empty());
  }
}

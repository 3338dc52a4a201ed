package io.systole.admin.change;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static io.systole.admin.Requests.attributes;
import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.file;
import static io.systole.admin.Requests.meta;
import static io.systole.admin.Requests.parameters;
import static io.systole.admin.Requests.rename;
import static io.systole.admin.Requests.restart;
import static io.systole.admin.Requests.role;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.LIMIT;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.Restart;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.plan.PlanPreview;
import io.systole.cib.Author;
import io.systole.cib.edit.CibEdit;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps of an action are shown, executed and undone. */
final class StepsOfActionsTest {

  private static final String GROUP = "<group id='g'><p id='a'/><p id='b'/></group>";
  private static final String CLONE = "<clone id='k'><meta clone-max='1'/>" + GROUP + "</clone>";
  private static final String ORDER =
      "<rsc_order first='g' then='vm'/><rsc_location rsc='vm' node='n2' score='INFINITY'/>";

  /** A cluster in which something happens during the first wait. */
  private static final class Disturbed extends SimulatedCluster {
    private ChangeStep.Call meanwhile = () -> {};
    private ChangeStep.Call beforeChange = () -> {};
    private final List<Runnable> hooks = new ArrayList<>();
    private final List<Set<String>> awaited = new ArrayList<>();

    Disturbed(String resources) {
      super(running(resources + "<p id='vm'/>", constraints(ORDER)).root());
    }

    @Override
    public Runnable onSignal(Runnable task) {
      hooks.add(task);
      return hooks::clear;
    }

    @Override
    protected void changing() throws AdminException {
      beforeChange.run();
    }

    @Override
    public Element settled(Set<String> primitives, Duration limit) throws AdminException {
      awaited.add(Set.copyOf(primitives));
      if (awaited.size() == 1) {
        meanwhile.run();
      }
      return root();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          false | delete b | stop b
          true | delete b | stop b
          true | delete a | stop vm, stop b, stop a, start b, start vm
          true | delete g | stop vm, stop b, stop a, start vm
          false | delete g | stop vm, stop b, stop a, start vm
          true | rename b | stop vm, stop b, start z, start vm
          false | rename g | ""
          true | restart b | stop vm, stop b, start b, start vm
          true | restart g | stop vm, stop b, stop a, start a, start b, start vm
          false | restart b | stop vm, stop b, start b, start vm
          """)
  void onlyWhatMustStopStops(boolean cloned, String request, String expected) throws Exception {
    Disturbed cluster = new Disturbed(cloned ? CLONE : GROUP);
    Preview preview = cluster.preview(action(request));
    cluster.apply(action(request));
    assertEquals(expected, String.join(", ", cluster.operations()).replaceAll(" n.", ""));
    assertEquals(
        Set.copyOf(cluster.operations()),
        preview.plan().caused().stream()
            .map(step ->
                Ascii.toLowerCase(step.kind().name())
                    + " "
                    + ActivePrimitives.configuredId(step.resource())
                    + " "
                    + step.to().or(step::from).orElseThrow())
            .collect(toImmutableSet()));
    cluster.exports("-cli-");
    assertEquals(List.of(), cluster.hooks);
  }

  @Test
  void aRestartShowsItsStepsAndWaitsForDependents() throws Exception {
    Disturbed cluster = new Disturbed(GROUP);
    List<String> progress = new ArrayList<>();
    Restart action = new Restart("b", Optional.empty(), LIMIT, progress::add);
    Preview preview = cluster.preview(action);
    assertEquals(
        List.of(
            "The configuration stays as it is.",
            "",
            "The command takes these steps:",
            "  * Keep b stopped for at most 600 s",
            "  * Wait for b to stop",
            "  * End the temporary stop",
            "  * Wait for b to start again"),
        preview.lines().subList(0, 7));
    assertEquals(List.of(), preview.plan().placements());
    assertEquals("b", cluster.apply(action).result());
    assertEquals(List.of(Set.of("a", "b"), Set.of("a", "b", "vm")), cluster.awaited);
    assertEquals(List.of("Waiting for b to stop", "Waiting for b to start again"), progress);
  }

  @Test
  void oneInstanceRestarts() throws Exception {
    SimulatedCluster cluster = running("<clone id='k'><p id='a'/></clone>");
    assertEquals("k", cluster.apply(new Restart("a", Optional.of("N2"), LIMIT, _ -> {})).result());
    assertEquals(List.of("stop a n2", "start a n2"), cluster.operations());
  }

  @Test
  void aResourceThatIsNotClonedRestartsOnItsNode() throws Exception {
    SimulatedCluster cluster = running("<p id='a'/>");
    cluster.apply(new Restart("a", Optional.of("n1"), LIMIT, _ -> {}));
    assertEquals(List.of("stop a n1", "start a n1"), cluster.operations());
  }

  @Test
  void aUserWhoMayOnlyStopAResourceIsRefusedBeforeItStops() {
    SimulatedCluster cluster =
        running("<p id='a'/>", acls("read /cib", "write //constraints")).asAlice();
    assertEquals(
        AdminException.Kind.NOT_ALLOWED,
        assertThrows(AdminException.class, () -> cluster.apply(delete("a"))).kind());
    assertEquals(List.of(), cluster.operations());
    assertThrows(AdminException.class, () -> cluster.preview(delete("a")));
  }

  @ParameterizedTest
  @CsvSource({"restart g", "restart b", "delete b", "rename a"})
  void aSignalUndoesTheHold(String request) {
    Disturbed cluster = new Disturbed(CLONE);
    Element before = cluster.configured();
    cluster.meanwhile =
        () -> {
          Element stopped = cluster.root().child("status").orElseThrow();
          cluster.hooks.getFirst().run();
          assertEquals(before, cluster.configured());
          cluster.interfere(new CibEdit.Replace("status", stopped));
        };
    assertEquals(
        "a signal has ended the command",
        assertThrows(AdminException.class, () -> cluster.apply(action(request))).getMessage());
    assertEquals(before, cluster.configured());
    cluster.noted("the temporary stop is undone");
  }

  @Test
  void aStopThatFailsUndoesTheHold() throws Exception {
    Disturbed cluster = new Disturbed(GROUP);
    Element before = cluster.root();
    cluster.meanwhile =
        () ->
            cluster.interfere(new CibEdit.Replace("status", before.child("status").orElseThrow()));
    assertEquals(
        "a did not stop",
        assertThrows(AdminException.class, () -> cluster.apply(delete("a"))).getMessage());
    assertEquals(before.child("configuration").orElseThrow(), cluster.configured());
  }

  @ParameterizedTest
  @CsvSource({"k, true", "b, true", "k, false", "b, false"})
  void aHoldThatWasLeftBehindEnds(String id, boolean byStart) throws Exception {
    Disturbed cluster = new Disturbed(CLONE);
    cluster.meanwhile =
        () ->
            cluster.beforeChange =
                () -> {
                  throw new AdminException(Kind.NO_QUORUM, "no quorum", "");
                };
    assertThrows(AdminException.class, () -> cluster.apply(restart(id)));
    cluster.noted("may still hold: no quorum");
    assertFalse(
        PlanPreview.of(
                Plan.of(
                    cluster.root(), Instant.now().plus(LIMIT).getEpochSecond() + 2, Origin.LIVE))
            .dueAnyway()
            .isEmpty());
    cluster.beforeChange = () -> {};
    Action<?> ending = byStart ? role("k", "Started") : BasicResourceActions.clear("k");
    cluster.apply(ending);
    cluster.exports("-cli-");
    assertEquals(2, ActivePrimitives.count(cluster.state(), "k"));
  }

  @ParameterizedTest
  @CsvSource({"vm, true", "a, false"})
  void aChangeDuringTheHoldCountsOnlyIfItAltersTheEdit(String subject, boolean deleted)
      throws Exception {
    Disturbed cluster = new Disturbed(GROUP);
    cluster.meanwhile =
        () -> cluster.apply(constraint("location", subject + " n1", "score=1 id=new"));
    if (deleted) {
      assertEquals("0.4.0", cluster.apply(delete("a")).result().toString());
    } else {
      assertEquals(
          Kind.OLD, assertThrows(AdminException.class, () -> cluster.apply(delete("a"))).kind());
    }
    assertEquals(deleted, cluster.find("a").isEmpty());
    cluster.exports("+id=new", "-cli-");
  }

  @Test
  void anOvertakenStepIsTriedTenTimes() throws Exception {
    Disturbed cluster = new Disturbed(GROUP);
    AtomicInteger changes = new AtomicInteger();
    cluster.beforeChange =
        () -> {
          if (changes.incrementAndGet() % 2 == 1) {
            cluster.interfere(new CibEdit.Bump());
          }
        };
    cluster.apply(delete("a"));
    cluster.apply(restart("b"));
    assertEquals(8, changes.getAndSet(0));
    cluster.beforeChange =
        () -> {
          changes.incrementAndGet();
          cluster.interfere(new CibEdit.Bump());
        };
    assertThrows(AdminException.class, () -> cluster.apply(meta("b", "priority=1")));
    assertEquals(10, changes.getAndSet(0));
    assertThrows(AdminException.class, () -> cluster.apply(file(ShortXml.cib(""))));
    assertEquals(1, changes.get());
    cluster.apply(role("b", "Stopped"));
  }

  @Test
  void aRefusalComesBeforeAnyStop() throws Exception {
    SimulatedCluster cluster =
        running(
            GROUP + "<p id='vm'/><p id='off'><meta target-role='Stopped'/></p>",
            constraints(ORDER));
    cluster.apply(BasicResourceActions.setMeta("vm", "is-managed", "false"));
    cluster.apply(meta("b", "is-managed=false"));
    cluster.refuses(restart("g"), "in a simulation, g did not stop");
    cluster.refuses(restart("vm"), "not managed");
    cluster.refuses(delete("vm"), "not managed");
    cluster.refuses(restart("off"), "not running anywhere");
    assertThrows(
        AdminException.class,
        () -> Changes.applyAsPreviewed(cluster, restart("g"), Preview.basisOf(cluster.root())));
    assertEquals("", cluster.notices());
    saved(GROUP).refuses(restart("g"), "only a running cluster");
    running(GROUP, acls("read /cib", "write //constraints"))
        .asAlice()
        .refuses(delete("a"), "you may not");
  }

  @Test
  void aPreviewBindsItsApplication() throws Exception {
    SimulatedCluster cluster = running(GROUP);
    String basis = cluster.preview(parameters("a", "fake=1")).basis();
    assertEquals(
        Kind.UNSAFE,
        assertThrows(
                AdminException.class,
                () -> Changes.applyWithoutInterruption(cluster, parameters("a", "fake=1"), basis))
            .kind());
    cluster.writtenBy(new Author.Agent("a"));
    assertEquals(
        "0.2.0",
        Changes.applyAsPreviewed(cluster, attributes("n1", "a-state=1"), basis).toString());
    cluster.writtenBy(Author.Simple.ADMINISTRATOR);
    assertEquals(
        "0.3.0", Changes.applyWithoutInterruption(cluster, meta("a", "note=1"), basis).toString());
    assertEquals(
        Kind.OLD,
        assertThrows(
                AdminException.class, () -> Changes.applyAsPreviewed(cluster, delete("a"), basis))
            .kind());
    assertEquals(
        words("g b"),
        CibFragments.resourceIds(Changes.onCopy(cluster, cluster.root(), delete("a"))));
    assertEquals(List.of(), cluster.operations());
  }

  private static Action<?> action(String request) {
    String id = words(request).getLast();
    return switch (words(request).getFirst()) {
      case "delete" -> delete(id);
      case "rename" -> rename(id, "z");
      default -> restart(id);
    };
  }

  @Test
  void anIgnoredFailedStopHasToBeCleanedUp() throws Exception {
    SimulatedCluster cluster =
        running(
            "<p id='a'><meta target-role='Stopped'/><operations><op name='stop' interval='0' on-fail='ignore'/></operations></p>");
    cluster.interfere(
        new CibEdit.Modify(
            "status",
            Element.of("lrm_resource", "id", "a")
                .plus(
                    ShortXml.xml(
                        "<lrm_rsc_op operation='stop' interval='0' op-status='0' rc-code='1' call-id='9' transition-key='1:1:0:dc'/>")),
            true));
    cluster.refuses(delete("a"), "resource cleanup a");
  }
}

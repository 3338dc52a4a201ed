package io.systole.admin.view;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.catalog.QuestionServer;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.json.RecordJson;
import io.systole.admin.pictures.PlanPicture;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.Step;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.simulate.SimulationResult;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceGraph;
import io.systole.admin.why.Reasons;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.protocol.executor.HistoryInCibFormat;
import io.systole.scheduler.simulate.InjectedChanges;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.simulate.Simulation;
import io.systole.scheduler.simulate.SimulationRequest;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.Laws;
import io.systole.testing.cibs.SampleCluster;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restricted user gets the true states and plans, without a hidden name. */
class RestrictedLawTest {

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#ofSuite")
  @Tag("slow")
  void everySecondServiceIsHiddenInTheSuite(String name) throws Exception {
    everySecondServiceIsHidden(name);
  }

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#drawn")
  void everySecondServiceIsHidden(String name) throws Exception {
    Element given = InMemoryCibUpgrade.of(Laws.cib(name));
    List<ClusterStatus.Resource> services = ClusterStatus.of(given).resources();
    List<ClusterStatus.Resource> hidden =
        IntStream.range(0, services.size())
            .filter(place -> place % 2 == 1)
            .limit(10)
            .mapToObj(services::get)
            .toList();
    List<String> paths = new ArrayList<>(List.of("//constraints"));
    hidden.forEach(one -> paths.add("//resources/*[@id='" + one.id() + "']"));
    Element cib = Laws.denying(given, paths);
    StatusReport whole = StatusReport.of(cib);
    StatusReport seen = ask(cib, new StatusReport.Status(List.of()));
    PlanPreview plan = ask(cib, new PlanPreview.PlanQuestion(Optional.empty(), Origin.LIVE));
    PlanPreview truePlan =
        new PlanPreview.PlanQuestion(Optional.empty(), Origin.LIVE).answer(CibWithAclUser.of(cib));
    assertEquals(whole.cluster().quorate(), seen.cluster().quorate());
    assertEquals(effects(truePlan, _ -> true), effects(plan, _ -> true));
    StringBuilder output = new StringBuilder(RecordJson.of(seen) + RecordJson.of(plan));
    ResourceGraph graph = ask(cib, new ResourceGraph.Graph());
    assertEquals(
        seen.cluster().resources().stream().map(ClusterStatus.Resource::active).toList(),
        graph.resources().stream().map(ClusterStatus.Resource::active).toList());
    SimulationRequest request = SimulationRequest.execution(SavedCib.now(cib));
    SimulationResult simulated = ask(cib, new SimulationResult.Simulated(request));
    assertEquals(kinds(SimulationResult.of(Simulation.run(cib, request))), kinds(simulated));
    output.append(RecordJson.of(graph)).append(RecordJson.of(simulated));
    assertEquals(
        whole.cluster().quorate(),
        Services.present(ask(cib, new UserVisibleCib.Displayed()).cib()).quorate());
    for (ClusterStatus.Resource own :
        services.stream().filter(one -> !hidden.contains(one)).limit(2).toList()) {
      assertEquals(health(whole, own.id()), health(seen, own.id()));
      for (ClusterStatus.Resource member : own.primitives()) {
        assertEquals(effects(truePlan, member.id()::equals), effects(plan, member.id()::equals));
      }
      if (!health(whole, own.id()).isEmpty()) {
        output.append(RecordJson.of(ask(cib, why(own.id()))));
      }
    }
    // A hidden id may also be a part of a visible text, such as an agent's name or its reason.
    String readable =
        Xml.write(
            Laws.rewritten(
                CibWithAclUser.of(Cib.of(cib), user()).visibility().seen(),
                one -> one.is("lrm_resource") ? one.without("id") : one));
    String values = output.toString().replaceAll("\"\\w+\":", "");
    for (ClusterStatus.Resource one :
        hidden.stream()
            .flatMap(top -> Stream.concat(Stream.of(top), top.primitives().stream()))
            .toList()) {
      Pattern word = Pattern.compile("(?<![\\w.-])" + Pattern.quote(one.id()) + "(?![\\w-])");
      Matcher leak = word.matcher(values);
      assertTrue(
          !leak.find() || word.matcher(readable).find(),
          () -> values.substring(Math.max(0, leak.start() - 120), leak.end()));
    }
  }

  @Test
  void aHiddenNameIsAnsweredLikeAMissingOne() throws Exception {
    Element cib =
        Laws.denying(SampleCluster.cib(""), List.of("//primitive[@id='web']", "//*[@uname='b']"));
    for (Reasons.WhyQuestion question :
        List.of(
            why("web"),
            why("wep"),
            why("b"),
            new Reasons.WhyQuestion("st", Optional.of("b"), Origin.LIVE, List.of()))) {
      AdminException refusal = assertThrows(AdminException.class, () -> ask(cib, question));
      assertEquals(AdminException.Kind.NO_SUCH, refusal.kind());
      assertFalse(refusal.remedy().contains("web"));
    }
  }

  @Test
  void aHiddenStatusIsUnknownAndNotStopped() throws Exception {
    Element cib = Laws.denying(SampleCluster.cib(""), List.of("//status"));
    StatusReport seen = ask(cib, new StatusReport.Status(List.of()));
    assertTrue(seen.cluster().resource("web").orElseThrow().stateHidden());
    assertEquals(List.of("web UNKNOWN 0 0"), health(seen, "web"));
    assertTrue(
        seen.cluster().nodes().values().stream()
            .allMatch(node -> node.condition() == ClusterStatus.Condition.UNKNOWN));
    assertEquals(
        List.of("Your access lists hide the state of web."), ask(cib, why("web")).answer());
  }

  @Test
  void aHiddenScoreIsInNoReason() throws Exception {
    Element cib =
        Laws.denying(SampleCluster.cib("location favourite=4711"), List.of("//constraints"));
    String reasons = RecordJson.of(ask(cib, why("web")));
    assertTrue(reasons.contains("moves to b") && !reasons.matches(".*(favourite|4711).*"), reasons);
    Element forbidden =
        Xml.parse(
            "<change><delete section='constraints'><rsc_location id='favourite'/></delete></change>");
    assertThrows(
        AdminException.class,
        () -> ask(cib, new PlanPreview.PlanQuestion(Optional.of(forbidden), Origin.LIVE)));
  }

  @Test
  void aHiddenPasswordIsNoChangedParameter() throws Exception {
    String digest =
        HistoryInCibFormat.digest(Map.of(), false)
            + " -> "
            + HistoryInCibFormat.digest(Map.of("password", "x"), false);
    Element cib =
        Laws.denying(
            SampleCluster.cib("parameter password=x & " + digest),
            List.of("//nvpair[@name='password']"));
    assertEquals("web runs on a and stays.", ask(cib, why("web")).answer().getFirst());
    assertEquals(AclVisibility.Extent.CLUSTER, ask(cib, new CibQuestion.Extent()));
  }

  @Test
  void aMalformedQuestionIsRefused() throws Exception {
    for (String content :
        List.of(
            "",
            "<part type='String'/>",
            "<part type='Why'/>",
            "<part type='Steps'><part/><part text='x'/></part>")) {
      assertTrue(
          new QuestionServer()
              .answer(
                  Xml.parse("<question>" + content + "</question>"),
                  Cib.of(SampleCluster.cib("")),
                  user())
              .has("refused"),
          content);
    }
  }

  @Test
  void theDisplayOfPacemakerHasTheTrueStateWithoutHiddenOrphans() throws Exception {
    Element whole =
        SimulatedCluster.running(
                "<p id='web'/><p id='payroll'/>",
                "<crm_config><options stonith-enabled='false'/></crm_config>")
            .root();
    Element cib =
        Laws.rewritten(
            Laws.denying(whole, List.of("//primitive[@id='payroll']", "//crm_config")),
            one ->
                switch (one.name()) {
                  case "acl_role" ->
                      one.withoutChildren(first -> first.id().equals("law-all"))
                          .plus(
                              ShortXml.xml(
                                  "<acl_permission id='c' kind='read' xpath='/cib/configuration'/>"))
                          .plus(
                              ShortXml.xml(
                                  "<acl_permission id='s' kind='read' xpath='/cib/status'/>"));
                  case "cluster_property_set" ->
                      one.plus(
                          Element.of(
                              "nvpair",
                              "id",
                              one.id() + "-m",
                              "name",
                              "maintenance-mode",
                              "value",
                              "true"));
                  case "node_state" -> one.id().equals("2") ? one.with("in_ccm", "false") : one;
                  default -> one;
                });
    ClusterStatus real = ClusterStatus.of(cib);
    Element part = ask(cib, new UserVisibleCib.Displayed()).cib();
    ClusterStatus shown = ClusterStatus.of(part);
    assertTrue(shown.quorate() && shown.maintenanceMode());
    assertEquals(real.dc(), shown.dc());
    assertEquals(real.nodes(), shown.nodes());
    assertEquals(
        List.of("web"), Services.present(part).resources().stream().map(Resource::id).toList());
    Element blind =
        ask(Laws.denying(whole, List.of("//status")), new UserVisibleCib.Displayed()).cib();
    assertEquals(List.of(), Services.present(blind).resources());
  }

  @Test
  void picturesAndSimulationsHaveTheHiddenDependent() throws Exception {
    Element cib =
        Laws.denying(
            SimulatedCluster.running(
                    "<p id='web'/><p id='payroll'/>",
                    ShortXml.constraints("<rsc_order first='web' then='payroll'/>"))
                .root(),
            List.of("//primitive[@id='payroll']", "//constraints"));
    Element stop =
        Element.of("change")
            .plus(
                Element.of("modify", "section", "resources", "create", "true")
                    .plus(ShortXml.xml("<p id='web'><meta target-role='Stopped'/></p>")));
    PlanPicture.Sketch sketch = ask(cib, new PlanPicture.Sketched(Optional.of(stop)));
    assertEquals(
        Set.of("stop web on n1 1", "stop (hidden) on (hidden) 0"),
        sketch.operations().stream()
            .map(one -> one.heading() + " " + one.remark() + " " + one.after().size())
            .collect(toImmutableSet()));
    String report = ask(cib, failure("web")).report();
    assertTrue(
        report.matches("(?s).*Recover +web.*Restart +.hidden.*Revised.*")
            && !report.contains("payroll"),
        report);
    for (String name : List.of("payroll", "missing")) {
      assertEquals(
          AdminException.Kind.NO_SUCH,
          assertThrows(AdminException.class, () -> ask(cib, failure(name))).kind());
    }
  }

  private static SimulationResult.Simulated failure(String resource) {
    return new SimulationResult.Simulated(
        new SimulationRequest(
            true,
            true,
            false,
            false,
            false,
            ImmutableSet.of(),
            "",
            OptionalLong.of(2_000_000_000),
            "",
            Origin.LIVE,
            0,
            new InjectedChanges(
                "",
                "",
                ImmutableList.of(),
                ImmutableList.of(),
                ImmutableList.of(resource + "_monitor_10000@n1=7")),
            ImmutableList.of()));
  }

  private static Set<Step.Kind> kinds(SimulationResult result) {
    return result.steps().stream().map(Step::kind).collect(toImmutableSet());
  }

  private static Reasons.WhyQuestion why(String name) {
    return new Reasons.WhyQuestion(name, Optional.empty(), Origin.LIVE, List.of());
  }

  private static CibUser user() {
    return CibUser.of("nobody", List.of());
  }

  private static <R> R ask(Element cib, CibQuestion<R> question) throws Exception {
    Cib whole = Cib.of(cib);
    return QuestionCodec.readResult(
            question,
            Optional.of(new QuestionServer().answer(QuestionCodec.write(question), whole, user())))
        .orElseThrow();
  }

  private static Set<String> effects(PlanPreview plan, Predicate<String> meant) {
    return plan.dueAnyway().stream()
        .filter(step -> meant.test(ActivePrimitives.configuredId(step.resource())))
        .map(step -> step.kind() + " " + step.interrupts())
        .collect(toImmutableSet());
  }

  private static List<String> health(StatusReport report, String service) {
    return report.health().primitives().stream()
        .filter(one -> one.service().equals(service))
        .map(one -> one.resource() + " " + one.state() + " " + one.working() + " " + one.promoted())
        .toList();
  }
}

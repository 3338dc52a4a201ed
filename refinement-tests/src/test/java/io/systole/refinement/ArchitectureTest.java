package io.systole.refinement;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.systole.admin.catalog.QuestionServer;
import io.systole.admin.view.CibQuestion;
import io.systole.cib.options.ClusterOption;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerMessage;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.OrdersEffect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may know whom, and what a core may do. Each rule is also seen to fail. */
class ArchitectureTest {

  private static final String HOUSE = "io.systole";
  private static final String FIXTURE = "io.systole.refinement.fixture";

  private static final ImmutableList<String> BELOW_DAEMONS =
      ImmutableList.of(
          "kernel",
          "posix",
          "xml",
          "cib",
          "scheduler",
          "protocol",
          "cluster",
          "ipc",
          "agents",
          "remote",
          "coordination",
          "client",
          "node");

  /** The table of ARCHITECTURE.md; a module's package, and what it knows beside itself. */
  private static final ImmutableList<String> BELOW_TOOLS =
      below(
          "console",
          below("setup", below("admin", below("conformance", below("daemons", BELOW_DAEMONS)))));

  private static final ImmutableMap<String, ImmutableList<String>> KNOWN =
      ImmutableMap.<String, ImmutableList<String>>builder()
          .put("kernel", ImmutableList.of())
          .put("posix", ImmutableList.of())
          .put("xml", ImmutableList.of())
          .put("cib", ImmutableList.of("kernel", "posix", "xml"))
          .put("scheduler", ImmutableList.of("kernel", "xml", "cib"))
          .put("protocol", ImmutableList.of("kernel", "xml", "cib"))
          .put("cluster", ImmutableList.of("kernel", "posix", "xml"))
          .put("ipc", ImmutableList.of("kernel", "posix", "xml"))
          .put("agents", ImmutableList.of("kernel", "posix", "xml"))
          .put("remote", ImmutableList.of("kernel", "xml"))
          .put("coordination", ImmutableList.of("kernel", "posix"))
          .put("client", ImmutableList.of("xml", "ipc"))
          .put(
              "node",
              ImmutableList.of(
                  "kernel",
                  "posix",
                  "xml",
                  "cib",
                  "protocol",
                  "cluster",
                  "ipc",
                  "agents",
                  "remote"))
          .put(
              "admin",
              ImmutableList.of(
                  "kernel",
                  "posix",
                  "xml",
                  "cib",
                  "scheduler",
                  "protocol",
                  "cluster",
                  "ipc",
                  "agents",
                  "node"))
          .put(
              "setup",
              ImmutableList.of(
                  "kernel",
                  "posix",
                  "xml",
                  "cib",
                  "scheduler",
                  "protocol",
                  "cluster",
                  "ipc",
                  "agents",
                  "remote",
                  "coordination",
                  "node",
                  "admin"))
          .put(
              "console",
              ImmutableList.of(
                  "kernel",
                  "posix",
                  "xml",
                  "cib",
                  "scheduler",
                  "protocol",
                  "cluster",
                  "ipc",
                  "agents",
                  "node",
                  "admin"))
          .put("daemons", BELOW_DAEMONS)
          .put("simulation", below("testing.seeds", below("daemons", BELOW_DAEMONS)))
          .put("conformance", ImmutableList.of("kernel", "xml", "cib", "protocol", "cluster"))
          .put("tools", BELOW_TOOLS)
          .put("demo", below("tools", BELOW_TOOLS))
          .buildOrThrow();

  private static ImmutableList<String> below(String module, ImmutableList<String> others) {
    return ImmutableList.<String>builder().addAll(others).add(module).build();
  }

  private static final ImmutableList<String> CORES =
      Stream.of(
              "kernel",
              "xml",
              "cib",
              "scheduler",
              "protocol",
              "coordination.store",
              "coordination.replica")
          .map(module -> HOUSE + "." + module)
          .collect(ImmutableList.toImmutableList());

  private static final JavaClasses HOUSE_CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(generated -> !generated.contains("/coordination/wire/"))
          .importPackages(HOUSE);

  private static final JavaClasses FIXTURES = new ClassFileImporter().importPackages(FIXTURE);

  /** The shells that live beside a core, in packages of their own. */
  private static boolean isShell(JavaClass type) {
    return Rules.isIn(type, HOUSE + ".cib.store")
        || Rules.isIn(type, HOUSE + ".cib.schema")
        || Rules.isIn(type, HOUSE + ".cib.upgrade")
        || Rules.isIn(type, HOUSE + ".kernel.trace")
        || Rules.isIn(type, HOUSE + ".scheduler.simulate");
  }

  static Stream<Arguments> directions() {
    return KNOWN.entrySet().stream()
        .map(entry ->
            Arguments.of(
                entry.getKey(),
                Rules.knowsOnly(
                    HOUSE,
                    HOUSE + "." + entry.getKey(),
                    entry.getValue().stream()
                        .map(module -> HOUSE + "." + module)
                        .collect(ImmutableList.toImmutableList()))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("directions")
  void aModuleKnowsOnlyWhatTheTableSays(String module, ArchRule rule) {
    assertTrue(
        HOUSE_CLASSES.stream().anyMatch(c -> Rules.isIn(c, HOUSE + "." + module)),
        () -> "no classes of " + module + " were found, so nothing was checked");
    rule.check(HOUSE_CLASSES);
  }

  @Test
  void noPackagesFormACycle() {
    slices().matching(HOUSE + ".(**)").should().beFreeOfCycles().check(HOUSE_CLASSES);
  }

  /** A service hides a dependency from the imports, so the architecture has to name each one. */
  @Test
  void theArchitectureNamesEachLoaderOfAService() throws IOException {
    String page = Files.readString(Path.of("..", "ARCHITECTURE.md"));
    Set<String> loaders = new TreeSet<>();
    for (JavaClass type : HOUSE_CLASSES) {
      if (type.getMethodCallsFromSelf().stream()
          .anyMatch(call -> call.getTargetOwner().isEquivalentTo(ServiceLoader.class))) {
        loaders.add(type.getSimpleName());
      }
    }
    assertEquals(Set.of("CibQuestions", "CommandHost", "CommandTable"), loaders);
    loaders.forEach(name -> assertTrue(page.contains("`" + name + "`"), name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "daemons.supervisor.WatchdogFeedingRules",
        "cluster.group.ProcessGroupState",
        "cluster.ring.RingGroup"
      })
  void aMachineOutsideTheCoreModulesIsCheckedToo(String name) {
    assertTrue(Rules.usedByMachines(HOUSE_CLASSES).test(HOUSE_CLASSES.get(HOUSE + "." + name)));
  }

  /** Each of these effects is made at one place, from the effect of a machine with a graph test. */
  @Test
  void onlyMachinesOrderAnOperationOrAFencing() {
    assertEquals(Set.of("NodeRoutes"), makers(ControllerEffect.Fence.class));
    assertEquals(Set.of("OrderRoutes"), makers(ControllerEffect.Execute.class));
    assertEquals(
        Set.of("OrderRoutes", "ControllerMessageCodec"),
        makers(ControllerMessage.OperationOrdered.class));
    assertEquals(Set.of("FencingPolicy", "FencingRequests"), makers(NodesEffect.Fence.class));
    assertEquals(Set.of("Orders"), makers(OrdersEffect.SendOrder.class));
    assertEquals(Set.of("Orders"), makers(OrdersEffect.Pass.class));
    assertEquals(Set.of("Ledger"), makers(LedgerEffect.SendOrder.class));
  }

  private static Set<String> makers(Class<?> effect) {
    return HOUSE_CLASSES.get(effect).getConstructorCallsToSelf().stream()
        .map(call -> call.getOriginOwner().getName())
        .filter(name -> !name.equals(effect.getName()))
        .map(name -> name.replaceAll(".*\\.|\\$.*", ""))
        .collect(ImmutableSet.toImmutableSet());
  }

  @Test
  void adminNeitherPrintsNorParsesCommandLines() {
    Rules.hasNoUserInterface(HOUSE + ".admin").check(HOUSE_CLASSES);
    Rules.hasNoUserInterface(HOUSE + ".setup").check(HOUSE_CLASSES);
  }

  /** The packages below {@code admin}, the lowest layer first. */
  private static final ImmutableList<String> ADMIN_LAYERS =
      ImmutableList.of(
          "advice agents attributes cib documents json rules settings validation verify view",
          "access shell",
          "failover pictures plan progress simulate snapshots status store timeline",
          "actions change edits file listing nodes options secrets",
          "catalog checks incidents metrics past problems rehearse why");

  @Test
  void aPackageOfAdminKnowsNoHigherLayer() {
    for (JavaClass type : HOUSE_CLASSES) {
      if (Rules.isIn(type, HOUSE + ".admin")) {
        for (Dependency use : type.getDirectDependenciesFromSelf()) {
          assertTrue(adminLayer(use.getTargetClass()) <= adminLayer(type), use::getDescription);
        }
      }
    }
  }

  /** Classes outside the layers, such as those of other modules, are below all layers. */
  private static int adminLayer(JavaClass type) {
    String prefix = HOUSE + ".admin.";
    if (!type.getPackageName().startsWith(prefix)) {
      return -1;
    }
    String name = type.getPackageName().substring(prefix.length());
    return IntStream.range(0, ADMIN_LAYERS.size())
        .filter(layer -> List.of(ADMIN_LAYERS.get(layer).split(" ", -1)).contains(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("admin." + name + " is in no layer"));
  }

  @Test
  void theCibManagerKnowsEachQuestion() {
    assertEquals(
        HOUSE_CLASSES.get(CibQuestion.class).getAllSubclasses().stream()
            .map(JavaClass::reflect)
            .collect(ImmutableSet.toImmutableSet()),
        Set.copyOf(QuestionServer.QUESTIONS));
  }

  /** The manual lists each class of the daemons that reads the time of day, and its purpose. */
  @Test
  void theTimeOfDayIsReadOnlyWhereTheManualSays() throws IOException {
    Pattern reading =
        Pattern.compile(
            "java.lang.System.currentTimeMillis|java.util.Date.<init>|java.time.\\w+.(now|system.*)"
                + "|io.systole.daemons.runtime.Platform.nowMillis"
                + "|io.systole.daemons.controller.DaemonLink.nowSeconds");
    Pattern outside =
        Pattern.compile(
            "io.systole.(admin|setup|console|tools|demo|testing|simulation|refinement).*");
    Set<String> readers = new TreeSet<>();
    for (JavaClass type : HOUSE_CLASSES) {
      if (!outside.matcher(type.getName()).matches()
          && type.getAccessesFromSelf().stream()
              .map(access -> access.getTargetOwner().getName() + "." + access.getName())
              .filter(name -> !name.equals("java.time.ZoneId.systemDefault"))
              .anyMatch(reading.asMatchPredicate())) {
        readers.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
      }
    }
    String page = Files.readString(Path.of("..", "docs", "develop", "clocks.md"));
    Set<String> listed = new TreeSet<>();
    Pattern.compile("`([A-Z]\\w+)`")
        .matcher(page.substring(page.indexOf("## Uses")))
        .results()
        .forEach(name -> listed.add(name.group(1)));
    assertEquals(listed, readers);
    assertTrue(readers.size() <= MAX_CLOCK_READERS, "use Platform.elapsed for a span of time");
  }

  private static final int MAX_CLOCK_READERS = 30;

  /** What Pacemaker writes into its options for people to read. */
  private static final ImmutableSet<ClusterOption> TOLD =
      ImmutableSet.of(
          ClusterOption.DC_VERSION,
          ClusterOption.CLUSTER_INFRASTRUCTURE,
          ClusterOption.LAST_LRM_REFRESH);

  /** An option that no code reads can't do what its description promises. */
  @Test
  void aClusterOptionThatIsNotReadSaysThatItHasNoEffect() {
    JavaClass table = HOUSE_CLASSES.get(ClusterOption.class);
    for (ClusterOption option : Sets.difference(EnumSet.allOf(ClusterOption.class), TOLD)) {
      boolean read =
          table.getField(option.name()).getAccessesToSelf().stream()
              .anyMatch(access -> !access.getOriginOwner().equals(table));
      assertEquals(read, option.facts().obeyed(), option::word);
    }
  }

  static Stream<Arguments> coreRules() {
    DescribedPredicate<JavaClass> cores =
        Rules.in(CORES, ArchitectureTest::isShell).or(Rules.usedByMachines(HOUSE_CLASSES));
    // The XML parser reads from a stream that it is given. Another rule checks that it opens none.
    DescribedPredicate<JavaClass> quiet = cores.and(not(resideInAPackage(HOUSE + ".xml")));
    DescribedPredicate<JavaClass> all = Rules.in(ImmutableList.of(HOUSE), c -> false);
    return rules(cores, quiet, all).entrySet().stream()
        .map(entry -> Arguments.of(entry.getKey(), entry.getValue()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("coreRules")
  void aCoreKeepsToItself(String name, ArchRule rule) {
    rule.check(HOUSE_CLASSES);
  }

  /** Each rule with something that must be among the faults that it finds in the fixtures. */
  static Stream<Arguments> brokenRules() {
    DescribedPredicate<JavaClass> fixtures =
        Rules.in(ImmutableList.of(FIXTURE + ".core"), c -> false);
    ImmutableMap<String, ArchRule> rules = rules(fixtures, fixtures, fixtures);
    return Stream.of(
        Arguments.of(
            Rules.knowsOnly(FIXTURE, FIXTURE + ".low", ImmutableList.of()),
            ImmutableList.of("KnowsTooMuch")),
        Arguments.of(
            Rules.hasNoUserInterface(FIXTURE + ".high"),
            ImmutableList.of("System.out", "System.err", "cli.Options")),
        Arguments.of(
            rules.get("world"),
            ImmutableList.of("clock()", "random()", "thread()", "file()", "Logger.getLogger")),
        Arguments.of(rules.get("input and output"), ImmutableList.of("java.io.File")),
        Arguments.of(rules.get("order"), ImmutableList.of("HashMap", "HashSet")),
        Arguments.of(
            rules.get("calls"),
            ImmutableList.of(
                "currentTimeMillis", "nanoTime", "getenv", "Map.of", "Set.of", "toSet")),
        Arguments.of(rules.get("locks"), ImmutableList.of("locked()")),
        Arguments.of(rules.get("statics"), ImmutableList.of("count")),
        Arguments.of(
            rules.get("machines"),
            ImmutableList.of("State is no record", "Happened is not sealed")));
  }

  @ParameterizedTest
  @MethodSource("brokenRules")
  void eachRuleIsSeenToFail(ArchRule rule, ImmutableList<String> faults) {
    String report = rule.evaluate(FIXTURES).getFailureReport().toString();
    for (String fault : faults) {
      assertTrue(report.contains(fault), () -> fault + " was not found in:\n" + report);
    }
  }

  @Test
  void theTableIsTheOneInTheArchitecture() throws IOException {
    String page = Files.readString(Path.of("..", "ARCHITECTURE.md"), StandardCharsets.UTF_8);
    for (Map.Entry<String, ImmutableList<String>> entry : KNOWN.entrySet()) {
      ImmutableSet<String> told = told(page, entry.getKey());
      ImmutableSet<String> checked =
          entry.getValue().stream()
              .map(known -> known.equals("protocol") ? "protocols" : known)
              .collect(ImmutableSet.toImmutableSet());
      boolean all = told.equals(ImmutableSet.of("all of the above"));
      assertEquals(all ? checked : told, checked, "what " + entry.getKey() + " knows");
    }
  }

  private static ImmutableSet<String> told(String page, String module) {
    String cell =
        page.lines()
            .filter(line -> line.startsWith("| `impl/" + module))
            .findFirst()
            .orElseThrow(() -> new AssertionError("ARCHITECTURE.md doesn't list " + module))
            .split("\\|", -1)[3]
            .strip();
    return cell.equals("nothing") ? ImmutableSet.of() : ImmutableSet.copyOf(cell.split(", ", -1));
  }

  private static ImmutableMap<String, ArchRule> rules(
      DescribedPredicate<JavaClass> cores,
      DescribedPredicate<JavaClass> quiet,
      DescribedPredicate<JavaClass> all) {
    return ImmutableMap.<String, ArchRule>builder()
        .put("world", Rules.knowsNoWorld(cores))
        .put("input and output", Rules.doesNoInputOrOutput(quiet))
        .put("order", Rules.keepsNoUnorderedCollection(cores))
        .put("calls", Rules.callsNothingThatDiffersFromRunToRun(cores))
        .put("locks", Rules.locksNothing(cores))
        .put("statics", Rules.hasNoStaticThatChanges(all))
        .put("machines", Rules.machinesAreOfRecordsAndSealedTypes(cores))
        .buildOrThrow();
  }
}

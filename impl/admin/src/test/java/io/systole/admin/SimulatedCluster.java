package io.systole.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.access.WaitForClusterState;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.catalog.QuestionServer;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Preview;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.file.ConfigurationAsCommands;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.status.WaitForIdle;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.QuestionCodec;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.configuration.SettingAuthors;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.schema.SchemaGuard;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.node.validation.AgentValidationCall;
import io.systole.node.validation.AgentValidationResult;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A session with a cluster in memory. After each change it executes its graphs until it is at rest.
 */
public class SimulatedCluster extends Session {

  public static final Duration LIMIT = Duration.ofMinutes(10);

  private final List<String> notices;
  private final List<String> operations = new ArrayList<>();
  private Cib cib;
  private Optional<CibUser> user = Optional.empty();
  private Author writer = Author.Simple.ADMINISTRATOR;
  private boolean live = true;

  public SimulatedCluster(Element cib) {
    this(cib, new ArrayList<>());
  }

  private SimulatedCluster(Element cib, List<String> notices) {
    super(Path.of("no-node"), new Caller("test", _ -> "", false, notices::add));
    this.notices = notices;
    this.cib = read(cib);
  }

  /** A cluster at rest; see {@link Cibs#of}. */
  public static SimulatedCluster running(String resources, String... sections) {
    return new SimulatedCluster(ShortXml.cib(resources, sections)).atRest();
  }

  /** A CIB on which no cluster acts. */
  public static SimulatedCluster saved(String resources, String... sections) {
    SimulatedCluster cluster = new SimulatedCluster(ShortXml.cib(resources, sections));
    cluster.live = false;
    return cluster;
  }

  public SimulatedCluster atRest() {
    settle();
    operations.clear();
    return this;
  }

  public SimulatedCluster asAlice() {
    return as("alice");
  }

  public SimulatedCluster as(String name) {
    user = Optional.of(CibUser.of(name, List.of()));
    return this;
  }

  /** Names the author of the following changes. */
  public void writtenBy(Author author) {
    writer = author;
  }

  public <R> Changes.Done<R> apply(Action<R> action) throws AdminException {
    return Changes.apply(this, action, Instant.now(), _ -> {});
  }

  public Preview preview(Action<?> action) throws AdminException {
    return Changes.preview(this, action, Instant.now()).preview().orElseThrow();
  }

  /** Asserts that an action is refused with these words, and leaves no trace. */
  public void refuses(Action<?> action, String words) {
    Element before = root();
    AdminException refusal = assertThrows(AdminException.class, () -> apply(action));
    String text = refusal.getMessage() + " " + refusal.remedy();
    assertTrue(text.contains(words), text);
    assertEquals(before, root());
  }

  public Element root() {
    return cib.root();
  }

  public Element configured() {
    return cib.configuration();
  }

  /** The element of the configuration that has an id. */
  public Optional<Element> find(String id) {
    return configured().descendants().filter(one -> one.id().equals(id)).findFirst();
  }

  public ClusterState state() {
    return ClusterState.read(
        InMemoryCibUpgrade.of(root()), Instant.now().getEpochSecond(), Origin.LIVE);
  }

  /** The settings of a resource that are in effect, sorted, as in "a=1 b=2". */
  public String values(String id) {
    return new EffectiveSettings(root(), Instant.now().getEpochSecond())
        .ofResource(id).stream()
            .map(one -> one.name() + "=" + one.value())
            .sorted()
            .collect(Collectors.joining(" "));
  }

  /** The commands that build the configuration, with a slash after each. */
  public String commands() throws AdminException {
    return ConfigurationAsCommands.of(root()).stream()
        .map(words -> String.join(" ", words) + "/")
        .collect(Collectors.joining());
  }

  /** Asserts that the commands have each part with a + and none with a -. */
  public void exports(String... parts) throws AdminException {
    String commands = commands();
    for (String part : parts) {
      assertEquals(
          part.startsWith("+"), commands.contains(part.substring(1)), part + " in " + commands);
    }
  }

  public void noted(String words) {
    assertTrue(notices().contains(words), notices());
  }

  /** The starts, stops, promotions and demotions so far, as in "stop web n1". */
  public List<String> operations() {
    return List.copyOf(operations);
  }

  public String notices() {
    return String.join("\n", notices);
  }

  /** Makes a change as somebody else. */
  public void interfere(CibEdit... edits) {
    cib =
        assertInstanceOf(EditResult.Applied.class, CibEdits.apply(cib, ImmutableList.copyOf(edits)))
            .cib();
  }

  /** Running operations end first. They are not recorded. */
  public void settle() {
    long now = Instant.now().getEpochSecond();
    SimulationUntilStable played =
        SimulationUntilStable.from(
            ClusterState.read(PlanForecast.afterwards(root(), now), now, Origin.LIVE),
            new SimulationUntilStable.Faultless());
    played.steps().stream()
        .filter(step -> step.task().matches("start|stop|promote|demote"))
        .forEach(step ->
            operations.add(
                step.task()
                    + " "
                    + ActivePrimitives.configuredId(step.resource())
                    + " "
                    + step.node()));
    interfere(new CibEdit.Replace("status", played.cluster().cib().child("status").orElseThrow()));
  }

  /** Is called before each real change. */
  protected void changing() throws AdminException {}

  /** Is called after each real change, before its answer. */
  protected void changed() throws AdminException {}

  @Override
  public AgentCatalog agentCatalog() {
    return TestAgents.CATALOG;
  }

  @Override
  public Element await(WaitForClusterState wait) throws AdminException {
    return switch (wait) {
      case WaitForIdle.Idle idle -> idle(idle.condition(), idle.limit());
      case WaitForIdle.Settled settled -> settled(settled.primitives(), settled.limit());
      default -> throw new AssertionError(wait);
    };
  }

  public Element settled(Set<String> primitives, Duration limit) throws AdminException {
    return cib().query("");
  }

  @Override
  public Element clusterCib() {
    return root();
  }

  /** The agents accept all values. */
  protected AgentValidationResult validate(AgentValidationCall call) {
    return AgentValidationResult.of(0, "");
  }

  @Override
  public Element askAgents(Element request) {
    List<AgentValidationCall> calls =
        request.children().getFirst().children().stream().map(AgentValidationCall::read).toList();
    Element.Builder answers = Element.builder("answers");
    for (Element node : request.children("node")) {
      String host = node.attribute("name", "");
      List<Element> results =
          calls.stream()
              .filter(call -> call.host().equals(host))
              .map(call -> validate(call).toXml())
              .toList();
      answers.child(
          Element.of("answer", "node", host)
              .plus(Element.of(AgentValidationResult.ANSWER).withChildren(results)));
    }
    return answers.build();
  }

  public Element idle(Predicate<Element> condition, Duration limit) throws AdminException {
    Element seen = cib().query("");
    assertTrue(condition.test(seen), "the wait would not end");
    return seen;
  }

  @Override
  public CibAccess cib() {
    return new Manager();
  }

  private Cib withAuthors(CibChange change, Cib after) {
    Optional<Author> author = change.author().or(() -> Optional.of(writer));
    EditResult recorded =
        CibEdits.apply(after, SettingAuthors.edits(cib.root(), after.root(), author));
    return assertInstanceOf(EditResult.Applied.class, recorded).cib().withVersion(after.version());
  }

  private static Cib read(Element root) {
    try {
      return Cib.of(root);
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  private final class Manager implements CibAccess {
    @Override
    public Element query(Element query) {
      return user.flatMap(one -> Acl.of(cib, one))
          .map(acl -> acl.seen(cib).orElseThrow())
          .orElse(cib)
          .root();
    }

    @Override
    public Element change(Element change) throws AdminException {
      boolean real = !change.has("dry-run");
      if (real) {
        changing();
      }
      try {
        CibChange asked = CibEditCodec.readChange(change).by(user);
        Cib after =
            switch (SchemaGuard.judged(cib, asked.applyTo(cib))) {
              case EditResult.Refused refused ->
                  throw new AdminException(
                      CibRefusalMapper.kind(refused.fault()), refused.reason(), refused.remedy());
              case EditResult.Applied applied -> withAuthors(asked, applied.cib());
            };
        boolean configures = !after.configuration().equals(cib.configuration());
        cib = real ? after : cib;
        if (real && live && configures) {
          settle();
        }
        if (real) {
          changed();
        }
        return Element.of("changed", "version", after.version().toString());
      } catch (CibException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public <R> Optional<R> askIfRestricted(CibQuestion<R> question) throws AdminException {
      return QuestionCodec.readResult(
          question,
          user.map(one -> new QuestionServer().answer(QuestionCodec.write(question), cib, one)));
    }

    @Override
    public boolean isLive() {
      return live;
    }
  }
}

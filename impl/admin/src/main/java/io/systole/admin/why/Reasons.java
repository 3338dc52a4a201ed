package io.systole.admin.why;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.plan.Step;
import io.systole.admin.problems.Problem;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.progress.Progress;
import io.systole.admin.status.ClusterStatus.Failure;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.scheduler.Plan;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.Explanation;
import io.systole.scheduler.why.PlanExplainer;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a resource is where it is, or why a node is treated as it is.
 *
 * @param resource empty if the question is about a node
 * @param node the node that the question names
 * @param answer the sentences of the answer, the most important first
 * @param problems the problems of the resource's service, or of the node
 * @param progress the running and waiting operations of the resource, or on the node
 * @param steps the planned steps that follow the running operations
 * @param scores one table for each primitive of the resource
 * @param elements the elements of the configuration that decided the outcome
 */
@RecordBuilder
public record Reasons(
    Optional<String> resource,
    Optional<String> node,
    ImmutableList<String> answer,
    ImmutableList<Problem> problems,
    Progress progress,
    ImmutableList<Step> steps,
    ImmutableList<Failure> failures,
    ImmutableList<ScoreTable> scores,
    ImmutableList<Element> elements)
    implements ReasonsBuilder.With {
  private static final Pattern INSTANCE = Pattern.compile("(?<![\\w.-])[\\w.-]++:\\d++");

  /**
   * Explains a resource or node, using a plan from {@link PlanForecast#explained}.
   *
   * @param name the name of a resource, or else of a node
   * @param onNode the node on which the resource is expected
   */
  public static Reasons of(Plan plan, Progress all, String name, Optional<String> onNode)
      throws AdminException {
    return of(new Basis(plan, all, _ -> true), name, onNode);
  }

  /** Explains a resource or node of the session's CIB, together with its current problems. */
  public static Reasons ask(Session session, String name, Optional<String> onNode, Origin origin)
      throws AdminException {
    Reasons reasons =
        session
            .cib()
            .ask(new WhyQuestion(name, onNode, origin, Progress.missingControllers(session)));
    return reasons.with(StatusReport.ofProblems(session));
  }

  /** Returns a copy with the problems from {@code report} that concern this service or node. */
  public Reasons with(StatusReport report) {
    String id = resource.map(ActivePrimitives::configuredId).or(() -> node).orElse("");
    String subject =
        report.health().primitives().stream()
            .filter(one -> one.resource().equals(id))
            .map(InstanceHealth::service)
            .findFirst()
            .orElse(id);
    return withProblems(
        report.problems().stream()
            .filter(one -> one.subject().equals(subject))
            .collect(toImmutableList()));
  }

  public record WhyQuestion(
      String name, Optional<String> node, Origin origin, List<String> missingControllers)
      implements CibQuestion<Reasons> {
    @Override
    public Class<Reasons> result() {
      return Reasons.class;
    }

    @Override
    public Reasons answer(CibWithAclUser view) throws AdminException {
      Element cib = view.whole();
      return new ReasonFilter(view.visibility())
          .reasons(
              PlanForecast.explained(cib, SavedCib.now(cib), origin),
              Progress.of(cib, origin, missingControllers),
              name,
              node);
    }
  }

  /** Replaces names such as "db:0" by "db on node1": anonymous instances can change numbers. */
  private static String withoutNumbers(String line, Plan plan) {
    return INSTANCE
        .matcher(line)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                Optional.ofNullable(plan.cluster().resource(found.group()))
                    .filter(Resource::anonymousInstance)
                    .map(one -> named(one, line))
                    .orElse(found.group())));
  }

  private static String named(Resource instance, String line) {
    String id = instance.configId();
    return ActivePrimitives.nodes(instance).stream()
        .findFirst()
        .map(Node::name)
        .map(node ->
            line.startsWith(instance.id() + " runs on " + node) || line.startsWith(node + " ")
                ? id
                : (line.equals(instance.id()) ? "" : "the instance of ") + id + " on " + node)
        .orElse("an instance of " + id);
  }

  /** The inputs of an explanation. The predicate selects the primitives to explain. */
  public record Basis(Plan plan, Progress progress, Predicate<Resource> described) {}

  /** Explains the resource called {@code name}, or the node if there is no such resource. */
  public static Reasons of(Basis basis, String name, Optional<String> onNode)
      throws AdminException {
    Plan plan = basis.plan();
    Progress all = basis.progress();
    Node on = onNode.isPresent() ? node(plan, onNode.get()) : null;
    Resource resource = PlanExplainer.find(plan, name);
    Explanation explanation =
        resource == null
            ? ofNode(plan, name)
            : PlanExplainer.of(plan, resource, on, basis.described());
    Progress own =
        resource == null ? all.onNode(node(plan, name).name()) : all.ofResources(List.of(resource));
    return new Reasons(
        Optional.ofNullable(resource).map(Resource::id),
        resource == null ? Optional.of(name) : Optional.ofNullable(on).map(Node::name),
        Stream.of(
                new Progress(own.running(), ImmutableList.of(), ImmutableList.of()).sentences(),
                explanation.answer(),
                new Progress(ImmutableList.of(), own.waiting(), own.duties()).sentences())
            .flatMap(List::stream)
            .map(line -> withoutNumbers(line, plan))
            .distinct()
            .collect(toImmutableList()),
        ImmutableList.of(),
        own,
        Step.explained(plan).stream()
            .filter(step ->
                resource == null
                    ? isOn(step, name)
                    : isPart(plan.cluster().resource(step.resource()), resource))
            .collect(toImmutableList()),
        plan.cluster().failedOperations().stream()
            .filter(failed ->
                resource == null
                    ? failed.node().name().equals(name)
                    : isPart(failed.resource(), resource))
            .filter(failed -> on == null || failed.node().equals(on))
            .map(Failure.reader(plan.cluster()))
            .collect(toImmutableList()),
        explanation.tables().stream()
            .map(table -> ScoreTable.of(table, withoutNumbers(table.resource(), plan)))
            .collect(toImmutableList()),
        explanation.elements());
  }

  private static boolean isOn(Step step, String node) {
    return step.from().equals(Optional.of(node)) || step.to().equals(Optional.of(node));
  }

  /** Whether {@code one} belongs to {@code asked}. Anonymous instances count as one resource. */
  private static boolean isPart(@Nullable Resource one, Resource asked) {
    return one != null && (one.isWithin(asked) || one.configId().equals(asked.configId()));
  }

  private static Explanation ofNode(Plan plan, String name) throws AdminException {
    Node node = plan.cluster().node(name);
    if (node == null) {
      List<String> known = new ArrayList<>();
      plan.cluster().resources().forEach(r -> known.add(r.id()));
      plan.cluster().nodes().forEach(n -> known.add(n.name()));
      throw AdminException.noSuch("resource or node", name, known);
    }
    return PlanExplainer.ofNode(plan, node);
  }

  private static Node node(Plan plan, String name) throws AdminException {
    Node node = plan.cluster().node(name);
    if (node == null) {
      List<String> known = plan.cluster().nodes().stream().map(Node::name).toList();
      throw AdminException.noSuch("node", name, known);
    }
    return node;
  }
}

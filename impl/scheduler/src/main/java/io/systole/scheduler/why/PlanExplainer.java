package io.systole.scheduler.why;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.secrets.RedactedData;
import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Explains what a plan does with a resource or a node. The plan should come from {@code
 * Plan.explained}. Other plans do not record the scores that are added during the assignment to
 * nodes.
 */
public final class PlanExplainer {

  /** If more nodes than this share one obstacle, the text names the first and counts the rest. */
  private static final int MAX_NAMED = 3;

  private final Plan plan;
  private final ConfigurationBehindDecision evidence;
  private final ScoreTables tables;
  private final List<String> answer = new ArrayList<>();
  private final List<Explanation.Table> shown = new ArrayList<>();

  private PlanExplainer(Plan plan) {
    this.plan = plan;
    this.evidence = new ConfigurationBehindDecision(plan);
    this.tables = new ScoreTables(plan);
  }

  /** Finds a resource by its instance name or its configured id. */
  public static @Nullable Resource find(Plan plan, String name) {
    Resource named =
        Optional.ofNullable(plan.cluster().resource(name))
            .orElse(plan.cluster().resource(name + ":0"));
    if (named != null && named.instance() >= 0 && !named.id().equals(name)) {
      // The name of a cloned resource means all of its instances.
      return named.top();
    }
    return named;
  }

  /**
   * Explains the placement of a resource.
   *
   * @param on the node that the question is about, or null for all nodes
   */
  public static Explanation of(Plan plan, Resource resource, @Nullable Node on) {
    return of(plan, resource, on, _ -> true);
  }

  /** Explains a resource's placement, but skips the primitives that {@code described} rejects. */
  public static Explanation of(
      Plan plan, Resource resource, @Nullable Node on, Predicate<Resource> described) {
    PlanExplainer why = new PlanExplainer(plan);
    why.resource(resource, on, described);
    return why.explanation();
  }

  /** Explains the state of a node, and what the plan does with it. */
  public static Explanation ofNode(Plan plan, Node node) {
    PlanExplainer why = new PlanExplainer(plan);
    why.node(node);
    return why.explanation();
  }

  private Explanation explanation() {
    return new Explanation(
        ImmutableList.copyOf(answer),
        ImmutableList.copyOf(shown),
        evidence.all().stream().map(one -> RedactedData.of(one).get()).collect(toImmutableList()));
  }

  // Nodes

  private void node(Node node) {
    String condition = NodeConditionText.of(plan.cluster(), node);
    answer.add(
        condition.isEmpty()
            ? node.name() + " is online and can run resources."
            : node.name() + " " + condition + ".");
    boolean fenced =
        plan.ordered().all().stream()
            .anyMatch(a -> a.is(Task.FENCE) && a.node() == node && !plan.ordered().optional(a));
    if (fenced) {
      answer.add(
          "Its fencing is part of the present transition; what may have run there is started"
              + " elsewhere only after it.");
    } else if (node.unclean() && !plan.cluster().canFence(node)) {
      answer.add(whyNotFenced());
      evidence.addOption("fencing-enabled");
      evidence.addOption("stonith-enabled");
    }
    List<String> here = node.running().stream().map(Resource::id).toList();
    String run =
        node.running().stream().anyMatch(ResourceDecisionText::isAssumed)
            ? "There will run "
            : "There run ";
    answer.add(here.isEmpty() ? "Nothing runs there." : run + ReasonText.list(here) + ".");
  }

  private String whyNotFenced() {
    if (!plan.cluster().options().fencing()) {
      return "It cannot be fenced, since fencing is not enabled.";
    }
    return plan.cluster().hasFenceDevice()
        ? "It cannot be fenced, since this part of the cluster has no quorum."
        : "It cannot be fenced, since there is no fence device.";
  }

  // Resources

  private void resource(Resource resource, @Nullable Node on, Predicate<Resource> described) {
    if (resource.isPrimitive() && !described.test(resource)) {
      return;
    }
    if (resource.isPrimitive()) {
      new ResourceDecisionText(plan, resource, evidence, answer).give();
      Explanation.Table table = tables.of(resource);
      shown.add(table);
      place(resource, table, on);
    }
    for (Resource part : plan.ordered().actions().children(resource)) {
      if (!part.orphan()) {
        resource(part, on, described);
      }
    }
    if (!forcedToStay(resource)) {
      plan.assignment()
          .promotion(resource)
          .ifPresent(
              promotion -> answer.add(PromotionText.of(plan, resource, promotion, evidence)));
    }
  }

  private void place(Resource resource, Explanation.Table table, @Nullable Node on) {
    Explanation.Row chosen = null;
    Explanation.Row asked = null;
    for (Explanation.Row row : table.rows()) {
      chosen = row.chosen() ? row : chosen;
      asked = on != null && row.node().equals(on.name()) ? row : asked;
    }
    if (asked != null && !asked.chosen()) {
      answer.add(whyNot(resource, asked, chosen));
      evidence.add(asked);
    }
    if (chosen != null && !forcedToStay(resource)) {
      answer.add(isHeld(chosen) ? lastChoice(table, chosen) : whyThere(table, chosen));
      evidence.add(chosen);
    }
    if (chosen == null && !wantedStopped(resource)) {
      nowhere(resource, table);
    }
  }

  private boolean forcedToStay(Resource resource) {
    return !plan.assignment().managed(resource);
  }

  private boolean wantedStopped(Resource resource) {
    return !StopRequest.of(plan, resource).isEmpty();
  }

  private static boolean usable(Explanation.Row row) {
    return row.allowed() && row.condition().isEmpty() && row.total() >= 0;
  }

  private boolean isHeld(Explanation.Row row) {
    Node node = plan.cluster().node(row.node());
    return node != null && node.held() && plan.assignment().conditions().available(node);
  }

  private String lastChoice(Explanation.Table table, Explanation.Row chosen) {
    List<String> others =
        table.rows().stream().filter(row -> !row.chosen()).map(this::obstacle).toList();
    return chosen.node()
        + " is held back, and is the last choice for "
        + table.resource()
        + (others.isEmpty() ? "" : ": " + String.join("; ", others))
        + ".";
  }

  private String whyThere(Explanation.Table table, Explanation.Row chosen) {
    List<Explanation.Row> others =
        table.rows().stream().filter(r -> !r.chosen() && usable(r)).toList();
    if (others.isEmpty()) {
      String held = table.rows().stream().anyMatch(this::isHeld) ? " and is not held back" : "";
      return chosen.node() + " is the only node that can run " + table.resource() + held + ".";
    }
    Explanation.Row next = others.getFirst();
    if (next.total() > chosen.total()) {
      return chosen.node()
          + " has a lower score than "
          + next.node()
          + ", but "
          + (!plan.preferences().duties().bindAny()
              ? table.resource() + " would move there in the next plan."
              : "a recovery that has begun sends " + table.resource() + " there.");
    }
    if (next.total() == chosen.total()) {
      return chosen.node()
          + " is as good as any other node ("
          + Score.text(chosen.total())
          + "); among equals the one where it runs, or that has least to do, is taken.";
    }
    return chosen.node()
        + " has the best score for "
        + table.resource()
        + ": "
        + Score.text(chosen.total())
        + ", against "
        + Score.text(next.total())
        + " on "
        + next.node()
        + ".";
  }

  private String whyNot(
      Resource resource, Explanation.Row asked, Explanation.@Nullable Row chosen) {
    String name = resource.id() + " is not to run on " + asked.node() + ": ";
    if (!asked.condition().isEmpty()) {
      return name + "the node " + asked.condition() + ".";
    }
    if (!asked.allowed()) {
      evidence.addOption("symmetric-cluster");
      return name + "no location constraint allows it there, and nothing is allowed by default.";
    }
    if (asked.total() < 0) {
      return name + forbidden(asked) + ".";
    }
    if (chosen == null) {
      return name + "it is not to run anywhere.";
    }
    return name
        + "the node scores "
        + Score.text(asked.total())
        + ", "
        + chosen.node()
        + " "
        + Score.text(chosen.total())
        + ".";
  }

  private static String forbidden(Explanation.Row row) {
    ScoreContribution worst = null;
    for (ScoreContribution contribution : row.contributions()) {
      boolean worse = worst == null || contribution.score() < worst.score();
      worst = contribution.score() < 0 && worse ? contribution : worst;
    }
    if (worst == null) {
      return "its score there is " + Score.text(row.total());
    }
    if (worst.element().isEmpty()) {
      return worst.reason();
    }
    String score = Score.text(worst.score());
    return worst.reason() + " (" + worst.element() + ") counts " + score;
  }

  private void nowhere(Resource resource, Explanation.Table table) {
    for (Explanation.Row row : table.rows()) {
      if (usable(row)) {
        return;
      }
    }
    ListMultimap<String, String> nodes = MultimapBuilder.linkedHashKeys().arrayListValues().build();
    table
        .rows()
        .forEach(row -> nodes.put(obstacle(row).substring(row.node().length()), row.node()));
    List<String> reasons = new ArrayList<>();
    for (String obstacle : nodes.keySet()) {
      List<String> names = nodes.get(obstacle);
      if (names.size() > MAX_NAMED) {
        reasons.add(names.getFirst() + obstacle + " (also " + (names.size() - 1) + " other nodes)");
      } else {
        names.forEach(name -> reasons.add(name + obstacle));
      }
    }
    answer.add("No node can run " + resource.id() + ": " + String.join("; ", reasons) + ".");
  }

  private String obstacle(Explanation.Row row) {
    evidence.add(row);
    if (!row.condition().isEmpty() && !(isHeld(row) && row.total() < 0)) {
      return row.node() + " " + row.condition();
    }
    return row.allowed()
        ? row.node() + ": " + forbidden(row)
        : row.node() + " is not allowed by any location constraint";
  }
}

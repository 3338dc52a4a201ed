package io.systole.admin.pictures;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.SetMultimap;
import com.google.common.graph.Traverser;
import io.systole.admin.AdminException;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.plan.Step;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Draws the operations of a plan, with arrows for the orderings between them. */
public final class PlanPicture {

  private static final String REMEDY = "Read the plan as text, or use systole simulate -D FILE.";

  /** These operations are routine. In the picture they would hide the changes. */
  private static final ImmutableSet<Task> HIDDEN =
      ImmutableSet.of(Task.MONITOR, Task.NOTIFY, Task.CANCEL, Task.DELETE);

  private PlanPicture() {}

  /** One operation, with the indexes of the operations that it directly waits for. */
  public record Operation(
      String key, String heading, String remark, StateColor tone, List<Integer> after) {}

  /**
   * The operations of a plan and their orderings, before they are placed in a picture.
   *
   * @param blocked the number of steps that the cluster cannot take
   */
  public record Sketch(List<Operation> operations, long blocked) {}

  /** The operations of a plan, without the names that a user may not read. */
  public static Sketch sketch(Plan plan, AclVisibility visibility) throws AdminException {
    List<Synapse> all = plan.graph().synapses();
    List<Synapse> shown = all.stream().filter(one -> isShown(one.action())).toList();
    GraphLayout.requireSize(shown.size(), 0, REMEDY);
    List<BitSet> earlier = earlier(all, shown);
    List<Operation> operations = new ArrayList<>();
    for (int then = 0; then < shown.size(); then++) {
      // An ordering that follows from two others needs no arrow.
      BitSet direct = (BitSet) earlier.get(then).clone();
      earlier.get(then).stream().forEach(first -> direct.andNot(earlier.get(first)));
      operations.add(operation(shown.get(then), direct.stream().boxed().toList(), visibility));
    }
    return new Sketch(operations, Step.of(plan).stream().filter(Step::blocked).count());
  }

  /** Draws a plan. {@code withChange} marks it as the preview of a change. */
  public static Element of(Plan plan, boolean withChange) throws AdminException {
    return of(sketch(plan, CibWithAclUser.of(plan.cluster().cib()).visibility()), withChange);
  }

  public static Element of(Sketch sketch, boolean withChange) throws AdminException {
    List<Box> boxes =
        sketch.operations().stream()
            .map(one ->
                new Box(one.key(), one.heading(), one.remark(), one.tone(), List.of(), List.of()))
            .toList();
    List<Arrow> arrows = new ArrayList<>();
    for (int then = 0; then < boxes.size(); then++) {
      for (int first : sketch.operations().get(then).after()) {
        arrows.add(arrow(boxes.get(first), boxes.get(then)));
      }
    }
    GraphLayout.Drawing graph = GraphLayout.of(boxes, arrows, GraphLayout.Flow.DOWN, REMEDY);
    String title = withChange ? "The plan with the change" : "The plan of the cluster";
    return Svg.picture(title, subtitle(sketch), graph.size(), graph.parts());
  }

  private static String subtitle(Sketch sketch) {
    return (sketch.operations().isEmpty()
            ? "Nothing is started, stopped or fenced."
            : "An operation waits for all arrows to it. Monitors and notifications are left out.")
        + (sketch.blocked() == 0 ? "" : " Blocked steps, not shown: " + sketch.blocked() + ".");
  }

  private static boolean isShown(Element action) {
    Task task = Task.of(action.attribute("operation", ""));
    return action.is("rsc_op")
        ? !HIDDEN.contains(task)
        : action.is("crm_event") && (task == Task.FENCE || task == Task.SHUTDOWN);
  }

  /** Maps each shown operation to the shown operations that must precede it, even indirectly. */
  private static List<BitSet> earlier(List<Synapse> all, List<Synapse> shown) {
    SetMultimap<Integer, Integer> followers = HashMultimap.create();
    all.forEach(one -> one.inputs().forEach(input -> followers.put(input, one.actionId())));
    Map<Integer, BitSet> byId = new LinkedHashMap<>();
    shown.forEach(one -> byId.put(one.actionId(), new BitSet()));
    for (int first = 0; first < shown.size(); first++) {
      Set<Integer> next = followers.get(shown.get(first).actionId());
      for (int later : Traverser.<Integer>forGraph(followers::get).breadthFirst(next)) {
        BitSet waits = byId.get(later);
        if (waits != null) {
          waits.set(first);
        }
      }
    }
    return List.copyOf(byId.values());
  }

  private static Operation operation(
      Synapse synapse, List<Integer> after, AclVisibility visibility) {
    Element action = synapse.action();
    String task = action.attribute("operation", "");
    String node = visibility.name(action.attribute("on_node", ""));
    String key = Integer.toString(synapse.actionId());
    if (action.is("crm_event")) {
      String how =
          action
              .child("attributes")
              .flatMap(meta -> meta.attribute("CRM_meta_stonith_action"))
              .orElse("");
      return switch (how) {
        case "" -> new Operation(key, "shut down " + node, "", StateColor.WARNING, after);
        case "on" -> new Operation(key, "unfence " + node, "", StateColor.CHANGING, after);
        default -> new Operation(key, "fence " + node, how, StateColor.DOWN, after);
      };
    }
    String resource = action.child("primitive").map(Element::id).orElse("");
    return new Operation(
        key,
        task + " " + visibility.name(resource),
        "on " + (visibility.showsState(resource) ? node : AclVisibility.HIDDEN),
        StateColor.of(task),
        after);
  }

  private static Arrow arrow(Box from, Box to) {
    return new Arrow(
        new Arrow.End(from.key(), ""),
        new Arrow.End(to.key(), ""),
        List.of(),
        StateColor.NEUTRAL,
        false,
        "");
  }

  /** Asks for the plan to draw, after a {@code <change>} or without one. */
  public record Sketched(Optional<Element> change) implements CibQuestion<Sketch> {
    @Override
    public Class<Sketch> result() {
      return Sketch.class;
    }

    @Override
    public Sketch answer(CibWithAclUser view) throws AdminException {
      CibWithAclUser after = change.isEmpty() ? view : view.changed(change.get());
      return PlanPicture.sketch(
          PlanForecast.plan(after.whole(), SavedCib.now(view.whole()), Origin.LIVE),
          view.visibility().plus(after.visibility()));
    }
  }
}

package io.systole.tools.resource;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.CibFragments;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.scheduler.Origin;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.Why;
import io.systole.tools.Context;
import io.systole.xml.Element;
import java.time.Instant;

/** Location constraints that are made by hand, under the ids that Pacemaker gives them. */
public final class Placements {

  private Placements() {}

  /** Makes a resource prefer a node above all. */
  public static void move(Context context, String resource, String node) throws AdminException {
    make(context, false, resource, node);
  }

  /** Keeps a resource away from a node. */
  public static void ban(Context context, String resource, String node) throws AdminException {
    make(context, true, resource, node);
  }

  /** Removes all constraints that were made so for a resource. */
  public static void clear(Context context, String resource) throws AdminException {

    CibAccess access = context.cib();
    Element cib = access.query("");
    ResourceCommands.resource(context, cib, resource);
    ImmutableList<Element> made =
        CibFragments.locations(cib)
            .filter(c -> c.id().startsWith("cli-") && c.attribute("rsc", "").equals(resource))
            .collect(ImmutableList.toImmutableList());
    if (made.isEmpty()) {
      context
          .terminal()
          .line("nothing to clear: no constraint of " + resource + " begins with cli-");
      return;
    }
    access.edit(
        made.stream().map(Element::id).map(ManualConstraint::removal).toArray(Element[]::new));
    made.forEach(constraint -> context.terminal().line("removed " + constraint.id()));
  }

  private static void make(Context context, boolean ban, String resource, String node)
      throws AdminException {
    CibAccess access = context.cib();
    Element cib = access.query("");
    ResourceCommands.resource(context, cib, resource);
    ManualConstraint constraint =
        ManualConstraint.lasting(ban, resource, CibFragments.knownNode(cib, node));
    constraint.make(access, cib);
    context.terminal().line("made constraint " + constraint.id());
    Plan plan =
        Plan.explained(
            EffectiveCib.of(access.query("")), Instant.now().getEpochSecond(), Origin.LIVE);
    Resource moved = Why.find(plan, constraint.resource());
    if (moved != null) {
      Node wanted = constraint.ban() ? null : plan.cluster().node(constraint.node());
      Why.of(plan, moved, wanted).answer().forEach(context.terminal()::line);
    }
  }
}

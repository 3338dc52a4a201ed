package io.systole.scheduler.actions;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.NodeAvailability;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Map;

/** Every action that might be needed, and their orderings. Built after nodes are assigned. */
public final class Actions {

  private final ClusterState cluster;
  private final Preferences preferences;
  private final Assignment assignment;
  private final ActionTable table;
  private final ImmutableList<Ordering> orderings;
  private final Role[] nextRoles;
  private final ImmutableMap<Resource, List<Resource>> byNumber;
  private final ImmutableSetMultimap<Resource, Node> neverOn;
  private final NodeAvailability conditions;

  Actions(ActionsBuilder actions) {
    this.cluster = actions.cluster;
    this.preferences = actions.preferences;
    this.assignment = actions.assignment;
    this.table = actions.table;
    this.orderings = ImmutableList.copyOf(actions.orderings);
    this.nextRoles = actions.nextRoles.clone();
    this.byNumber = ImmutableMap.copyOf(actions.byNumber);
    this.neverOn = ImmutableSetMultimap.copyOf(actions.neverOn);
    this.conditions = actions.conditions;
  }

  public static Actions of(ClusterState cluster, Preferences preferences, Assignment assignment) {
    return of(new ActionsBuilder(cluster, preferences, assignment));
  }

  /**
   * Rebuilds the actions, so that a primitive that can't change its role keeps the right monitor.
   *
   * @param stuckRoles the role that each primitive keeps because it can't be promoted or demoted
   * @param unstoppable the role in which each primitive keeps running because it can't be stopped
   */
  public Actions monitoring(Map<Resource, Role> stuckRoles, Map<Resource, Role> unstoppable) {
    ActionsBuilder actions = new ActionsBuilder(cluster, preferences, assignment);
    actions.stuckRoles.putAll(stuckRoles);
    actions.unstoppable.putAll(unstoppable);
    return of(actions);
  }

  private static Actions of(ActionsBuilder actions) {
    ClusterState cluster = actions.cluster;
    new ConfiguredOrderings(actions).add();
    new BuiltInOrderings(actions).add();
    ConfigurationChangeDetector histories = new ConfigurationChangeDetector(actions);
    histories.add();
    ResourceActions resources = new ResourceActions(actions);
    new Probes(actions).add();
    DutyActions owed = new DutyActions(actions);
    owed.addUnshown();
    cluster.topLevel().forEach(resources::add);
    // RemoteOrderings can mark a remote node for fencing, so it must run before FencingActions.
    new RemoteOrderings(actions).add();
    new FencingActions(actions).add();
    new MigrationOrderings(actions).add();
    if (cluster.isForLivePlan()) {
      histories.markOutdatedDemotions();
      histories.orderReloads();
      RoleOrderings.addForDemotions(actions);
      owed.blockWithheld();
      owed.cancelUnmanaged();
      owed.addFenced();
    }
    return new Actions(actions);
  }

  public ClusterState cluster() {
    return cluster;
  }

  public Preferences preferences() {
    return preferences;
  }

  public Assignment assignment() {
    return assignment;
  }

  /** Returns the nodes' planned states: online, unclean or shutting down. */
  public NodeAvailability conditions() {
    return conditions;
  }

  public ActionTable table() {
    return table;
  }

  public ImmutableList<Ordering> orderings() {
    return orderings;
  }

  /** The children of a resource, in the order in which their actions were created. */
  public List<Resource> children(Resource resource) {
    List<Resource> numbered = byNumber.get(resource);
    return numbered == null ? assignment.children(resource) : numbered;
  }

  /** Whether a clone is not probed on a node, because it can never run there. */
  public boolean isNeverOn(Resource clone, Node node) {
    return neverOn.containsEntry(clone, node);
  }

  public Role nextRole(Resource resource) {
    return nextRoles[resource.index()];
  }
}

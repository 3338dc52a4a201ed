package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_IMPLIES_FIRST;

import io.systole.cib.history.ParameterDigest;
import io.systole.cib.secrets.SecretNames;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Fence and unfence actions of a node (Pacemaker Explained, "Unfencing"). */
final class Unfencing {

  static final String DEFINITION_CHANGED = "Device definition changed";

  static final String PARAMETERS_CHANGED = "Device parameters changed";

  private final ActionsBuilder actions;
  private final ParameterChangeCheck digests;

  Unfencing(ActionsBuilder actions) {
    this.actions = actions;
    this.digests = new ParameterChangeCheck(actions.cluster, actions.assignment::node);
  }

  private boolean counts() {
    return !actions.cluster.unfencingDevices().isEmpty();
  }

  Action action(Node node) {
    return fence(node, "on");
  }

  /** Returns the action that fences a node. It is optional until a caller requires it. */
  Action fence(Node node, String how) {
    String key = ActionTable.fencingKey(node, how);
    Action known = actions.table.point(key);
    if (known != null) {
      return known;
    }
    Action action = actions.action(Action.Name.point(Task.FENCE, key), node, true);
    action.addMeta("stonith_action", how);
    if (counts()) {
      addDeviceDigests(action, node);
    }
    return action;
  }

  /** Adds digests of the fence devices' parameters to the action, to detect later changes. */
  private void addDeviceDigests(Action action, Node node) {
    StringBuilder all = new StringBuilder();
    StringBuilder open = new StringBuilder();
    for (Resource device : devices()) {
      Map<String, String> parameters = digests.parameters(device, node, "stonith-on", 0);
      String head = head(device);
      String allOfIt = head + ParameterDigest.of(parameters);
      String openOfIt =
          head
              + ParameterDigest.of(
                  ParameterChangeCheck.withoutSecrets(
                      parameters, SecretNames.NOT_IN_DIGESTS, device));
      all.append(allOfIt).append(',');
      open.append(openOfIt).append(',');
      String known = node.attribute("#digests-all").orElse(allOfIt);
      String knownOpen = node.attribute("#digests-secure").orElse("");
      if (!known.contains(allOfIt) && !knownOpen.contains(openOfIt)) {
        require(action, node, PARAMETERS_CHANGED);
      }
    }
    action.addMeta("digests_all", all.toString());
    action.addMeta("digests_secure", open.toString());
  }

  private List<Resource> devices() {
    List<Resource> devices = new ArrayList<>();
    for (Resource resource : actions.cluster.resources()) {
      if (actions.cluster.unfencingDevices().contains(resource.id())) {
        devices.addFirst(resource);
      }
    }
    return devices;
  }

  /** Makes the unfencing required. The first reason is the one that is shown. */
  private void require(Action unfence, Node node, String reason) {
    if (actions.cluster.canFence(node)) {
      unfence.optional = false;
      if (unfence.reason == ActionReason.Simple.NONE) {
        unfence.reason = new ActionReason.Described(reason);
      }
    }
  }

  static boolean unfenced(Node node) {
    String value = node.attribute("#node-unfenced").orElse("0");
    return !value.equals("0") && !value.isEmpty();
  }

  /** Plans a new unfencing of the node, because a fence device's configuration has changed. */
  void deviceChanged(Resource device, Node node, String reason) {
    if (counts()
        && device.isFenceDevice()
        && !(actions.cluster.isForLivePlan() && isUpToDate(device, node))) {
      trigger(node, reason);
    }
  }

  /**
   * Whether the node was unfenced with the device's current definition. Always true for a device
   * that does no unfencing. The device's history cannot answer this question: it shows the old
   * definition until the device restarts, which happens after the unfencing.
   */
  private boolean isUpToDate(Resource device, Node node) {
    if (!actions.cluster.unfencingDevices().contains(device.id())) {
      return true;
    }
    String digest = ParameterDigest.of(digests.parameters(device, node, "stonith-on", 0));
    return unfenced(node)
        && node.attribute("#digests-all").orElse("").contains(head(device) + digest);
  }

  private static String head(Resource device) {
    return device.id() + ":" + device.agent().type() + ":";
  }

  /** Repeats the unfencing on the device's allowed nodes, after a reloadable parameter changed. */
  void deviceChanged(Resource device) {
    for (Node node : actions.cluster.nodes()) {
      if (actions.assignment.scores(device).has(node.index())) {
        deviceChanged(device, node, PARAMETERS_CHANGED);
      }
    }
  }

  private void trigger(Node node, String reason) {
    if (actions.conditions.clean(node) && !actions.conditions.shutdown(node)) {
      require(action(node), node, reason);
    }
  }

  void order(Resource resource, Node node, Action action, OrderingRelation relation) {
    boolean needs =
        counts()
            && (resource.isFenceDevice() || resource.requires() == Resource.Requires.UNFENCING);
    if (!needs) {
      return;
    }
    Action unfence = action(node);
    actions.order(Ordering.End.only(unfence), Ordering.End.of(action), relation, ORDERED);
    if (!unfenced(node)) {
      trigger(node, "required by " + resource.id() + " " + action.operation());
    }
  }

  void orderStop(Resource resource, Node node, Action stop) {
    if (counts() && resource.requires() == Resource.Requires.UNFENCING) {
      actions.order(Ordering.End.of(stop), Ordering.End.only(action(node)), THEN_IMPLIES_FIRST);
    }
  }
}

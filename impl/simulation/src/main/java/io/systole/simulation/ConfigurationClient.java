package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Administrators who change the configuration on any node and remember what was acknowledged. Each
 * change adds an element of its own, so that it can be looked for later.
 */
final class ConfigurationClient {

  /** How the ids of what the clients add begin. */
  static final String MARKER = "simulated-change-";

  private static final String SET = "cib-bootstrap-options";

  private final Cluster cluster;
  private int changes;
  private int acknowledged;

  ConfigurationClient(Cluster cluster) {
    this.cluster = cluster;
  }

  int acknowledged() {
    return acknowledged;
  }

  /** Changes the configuration by way of this node. */
  void change(SimNode by) {
    String id = MARKER + ++changes;
    boolean option = cluster.draws(RandomStream.CLIENTS).chance(500);
    var _ =
        send(by, option ? option(id, Integer.toString(changes)) : preference(id))
            .thenAccept(answer -> acknowledged(by, id, answer));
  }

  /** Sends an edit to the node's CIB manager. The answer fails if none runs. */
  CompletableFuture<Element> send(SimNode by, CibEdit edit) {
    return send(by, CibChange.of(edit));
  }

  CompletableFuture<Element> send(SimNode by, CibChange change) {
    by.handovers().offer(change);
    return by.connect(Role.CIB)
        .map(
            cib -> cib.requestAsync(CibEditCodec.write(change)).whenComplete((_, _) -> cib.close()))
        .orElseGet(() -> CompletableFuture.failedFuture(new IOException("no CIB manager runs")));
  }

  /** An element in which the changes of the clients have other values. */
  static Element misread(Element element) {
    return element.id().startsWith(MARKER)
        ? element.with(element.has("score") ? "score" : "value", "-1")
        : element.withChildren(
            element.children().stream().map(ConfigurationClient::misread).toList());
  }

  /** Sets an option of the cluster. */
  static CibEdit option(String id, String value) {
    Element option = Element.of("nvpair", "id", id, "name", id, "value", value);
    Element set = Element.of("cluster_property_set", "id", SET).plus(option);
    return new CibEdit.Modify("crm_config", set, true);
  }

  /** A resource is wanted on a node more than it was wanted anywhere before, and so it moves. */
  private CibEdit preference(String id) {
    Draws draws = cluster.draws(RandomStream.CLIENTS);
    ImmutableList<String> resources =
        cluster.world().runOnce().stream()
            .filter(resource -> !resource.equals(SimulatedCib.PRIMARY))
            .collect(ImmutableList.toImmutableList());
    ImmutableList<NodeName> nodes = cluster.network().names().asList();
    return new CibEdit.Create(
        "constraints",
        Element.of(
            "rsc_location",
            "id",
            id,
            "rsc",
            resources.get(draws.below(resources.size())),
            "node",
            nodes.get(draws.below(nodes.size())).value(),
            "score",
            Integer.toString(changes * 10)));
  }

  void acknowledged(SimNode by, String id, Element answer) {
    cluster.story().told(id + " by way of " + by.name() + ": " + answer);
    acknowledged++;
    Optional<Epoch> epoch =
        CibVersion.parse(answer.attribute("version", "")).map(by.acknowledgements()::get);
    if (epoch.isEmpty()) {
      cluster.promises().broken(Promise.SHELLS_ARE_FAITHFUL, "no replica has acknowledged " + id);
    }
    cluster.promises().changeAcknowledged(id, epoch.orElseThrow());
  }

  /** The edit of {@code systole node standby}. */
  static CibEdit standby(int id, NodeName node) {
    return attribute(id, node, "standby", "on");
  }

  /** Sets a permanent attribute of a node. */
  static CibEdit attribute(int id, NodeName node, String name, String value) {
    Element pair = Element.of("nvpair", "id", name + "-" + id, "name", name, "value", value);
    return new CibEdit.Modify(
        "nodes",
        Element.of("node", "id", Integer.toString(id), "uname", node.value())
            .plus(Element.of("instance_attributes", "id", "nodes-" + id).plus(pair)),
        true);
  }
}

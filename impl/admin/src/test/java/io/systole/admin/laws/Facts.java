package io.systole.admin.laws;

import io.systole.admin.cib.CibFragments;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.AccessTree;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.options.ClusterOptions;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The settings and permissions in effect, as the scheduler and the access lists read them. */
final class Facts {

  private static final Instant LATER = Instant.parse("2090-06-01T00:00:00Z");

  /**
   * @param owner a primitive, a node, or the empty string for the cluster
   * @param where the node and the time for which the value was read
   */
  record Key(String owner, String kind, String name, String where) {

    boolean isLater() {
      return where.endsWith(" later");
    }
  }

  private Facts() {}

  static Map<Key, String> of(Element cib) throws CibException {
    Map<Key, String> facts = new HashMap<>();
    Element bare = InMemoryCibUpgrade.of(cib).withoutChildren(part -> part.is("status"));
    read(bare, Instant.now(), facts);
    read(bare, LATER, facts);
    Acl.asIfOn(Cib.of(bare), CibUser.of("alice", List.of()))
        .ifPresent(acl -> rights(acl.marked(bare), facts));
    return facts;
  }

  private static void read(Element cib, Instant time, Map<Key, String> facts) {
    String when = time.equals(LATER) ? " later" : "";
    ClusterState cluster = ClusterState.read(cib, time.getEpochSecond(), Origin.LIVE);
    List<Node> nodes = cluster.nodes().stream().filter(Node::isMember).limit(3).toList();
    Set<String> open = new HashSet<>(CibFragments.resourceIds(cib));
    ClusterOptions.of(cib, time.getEpochSecond())
        .given()
        .forEach((name, value) -> facts.put(new Key("", "option", name, when), value));
    for (Node node : nodes) {
      node.attributes()
          .forEach(
              (name, value) -> facts.put(new Key(node.name(), "attribute", name, when), value));
    }
    for (Resource one : cluster.resources()) {
      String id = one.configId();
      if (!one.isPrimitive() || !open.remove(id)) {
        continue;
      }
      facts.put(new Key(id, "agent", "type", when), one.agent().type());
      one.meta().forEach((name, value) -> facts.put(new Key(id, "meta", name, when), value));
      for (Node node : nodes) {
        Parameters.of(cluster, one, node)
            .forEach((name, value) ->
                facts.put(new Key(id, "parameter", name, node.name() + when), value));
      }
      for (Element op : cluster.references().operations(one.xml())) {
        op.without("id")
            .attributes()
            .forEach((name, value) ->
                facts.merge(
                    new Key(
                        id,
                        "op " + op.attribute("name", "") + op.attribute("role", ""),
                        name,
                        when),
                    value,
                    String::concat));
      }
    }
  }

  private static void rights(AccessTree tree, Map<Key, String> facts) {
    if (tree.element().is("primitive")) {
      facts.put(new Key(tree.element().id(), "right", "alice", ""), tree.access().name());
    }
    tree.children().forEach(child -> rights(child, facts));
  }
}

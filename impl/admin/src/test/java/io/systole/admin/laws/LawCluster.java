package io.systole.admin.laws;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.collect.ImmutableList;
import io.systole.admin.SimulatedCluster;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A simulated cluster with votes, a fencer, and a history whose only entry is given. */
final class LawCluster extends SimulatedCluster {

  private final Element earlier;

  LawCluster(Element cib, Element earlier) {
    super(cib);
    this.earlier = earlier;
  }

  @Override
  public NodeConfiguration configuration() {
    int votes = (int) voters().count();
    Path none = Path.of("no-node");
    return new NodeConfiguration(
        none,
        "law",
        new NodeName("self"),
        none,
        none,
        none,
        Optional.empty(),
        Optional.empty(),
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.COROSYNC,
            votes,
            votes == 2,
            Optional.empty(),
            ImmutableList.of()),
        new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
        NodeConfiguration.Supervision.DEFAULT);
  }

  @Override
  public boolean isNode() {
    return true;
  }

  @Override
  public Element clusterCib() {
    return assertDoesNotThrow(() -> cib().query(""));
  }

  @Override
  public Element revision(String number) {
    return Element.of("entry").plus(Element.of("diff")).plus(earlier);
  }

  @Override
  public List<String> reachableNodes() {
    return voters().filter(Node::online).map(Node::name).toList();
  }

  /** The node loses its status, and the others count their votes. */
  @Override
  public Element fence(Element request) {
    Node node = requireNonNull(state().node(request.attribute("target", "")));
    long all = voters().count();
    long left = voters().filter(Node::online).count() - 1;
    Element down =
        Element.builder("node_state")
            .attributes("id", node.id(), "uname", node.name(), "in_ccm", "false")
            .attributes("crmd", "offline", "join", "down", "expected", "down")
            .build();
    Element status = root().child("status").orElseThrow();
    interfere(
        new CibEdit.Replace(
            "status",
            status
                .withoutChildren(one -> one.is("node_state") && one.id().equals(node.id()))
                .plus(down)));
    if (node.online() && 2 * left <= all && !(all == 2 && left == 1)) {
      interfere(new CibEdit.Modify("", Element.of("cib", "have-quorum", "0"), false));
    }
    settle();
    return Element.of("fenced", "status", "ok");
  }

  private Stream<Node> voters() {
    return state().nodes().stream().filter(Node::isMember);
  }
}

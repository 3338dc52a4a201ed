package io.systole.admin.actions;

import com.google.common.collect.Streams;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.nodes.NodeActions;
import io.systole.cib.PromotionAttributes;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.values.Score;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The promotion scores of one primitive on the nodes of the old and the new primary.
 *
 * <p>Some agents never update their scores. The old primary would then keep the higher score, and
 * be promoted again after a switchover. So the switchover swaps the two scores.
 *
 * @param fromAttribute the node attribute that holds the score on the old primary's node
 */
public record PromotionScores(String from, String fromAttribute, String to, String toAttribute) {

  private record Write(Node node, String name, String value) {

    /** Whether the score is now a transient attribute. If so, the new value must be one too. */
    boolean isTransient(Element cib) {
      return CibFragments.isSetUntilReboot(cib, node.id(), name);
    }
  }

  static List<PromotionScores> of(Resource old, Resource young) {
    Node from = ActivePrimitives.nodes(old).getFirst();
    Node to = ActivePrimitives.nodes(young).getFirst();
    return Streams.zip(
            ActivePrimitives.primitives(old),
            ActivePrimitives.primitives(young),
            (one, other) ->
                new PromotionScores(
                    from.name(), attribute(one, from), to.name(), attribute(other, to)))
        .toList();
  }

  /**
   * The edits that swap the promotion scores of the old and the new primary. Empty if the new
   * primary already has the higher scores.
   */
  static List<Element> exchange(Element cib, List<PromotionScores> all) throws AdminException {
    List<Element> edits = new ArrayList<>();
    Element edited = cib;
    for (Write write : writes(cib, all)) {
      if (write.isTransient(cib)) {
        edits.add(
            CibFragments.transientAttribute(
                cib, write.node().name(), write.name(), Optional.of(write.value())));
      } else {
        edited =
            NodeActions.withAttribute(edited, write.node().name(), write.name(), write.value());
      }
    }
    edits.addAll(
        CibEditCodec.write(CibChange.of(ConfigurationEdits.between(cib, edited))).children());
    return edits;
  }

  /** Swaps the old and the new primary's scores in the cluster. Returns false if not needed. */
  static boolean exchangeIn(CibAccess access, List<PromotionScores> all) throws AdminException {
    Element cib = access.query("");
    List<Write> writes = writes(cib, all);
    for (Write write : writes) {
      if (write.isTransient(cib)) {
        access.setTransient(write.node().name(), write.name(), Optional.of(write.value()));
      } else {
        Element edited =
            NodeActions.withAttribute(cib, write.node().name(), write.name(), write.value());
        Element _ =
            access.change(
                CibEditCodec.write(CibChange.of(ConfigurationEdits.between(cib, edited))));
      }
    }
    return !writes.isEmpty();
  }

  /** Never swaps a missing or negative score, because such a score forbids promotion. */
  private static List<Write> writes(Element cib, List<PromotionScores> all) throws AdminException {
    ClusterState cluster = Services.present(cib);
    List<Write> writes = new ArrayList<>();
    for (PromotionScores one : all) {
      Node from = ActivePrimitives.node(cluster, one.from);
      Node to = ActivePrimitives.node(cluster, one.to);
      String old = from.attribute(one.fromAttribute).orElse("-1");
      String young = to.attribute(one.toAttribute).orElse("-1");
      if (Score.parse(young, 0) >= 0 && Score.parse(old, 0) > Score.parse(young, 0)) {
        writes.add(new Write(to, one.toAttribute, old));
        writes.add(new Write(from, one.fromAttribute, young));
      }
    }
    return writes;
  }

  private static String attribute(Resource primitive, Node node) {
    String own = PromotionAttributes.score(primitive.id());
    return node.attribute(own).isPresent() ? own : PromotionAttributes.score(primitive.configId());
  }
}

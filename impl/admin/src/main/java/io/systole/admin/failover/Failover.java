package io.systole.admin.failover;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.view.AclVisibility;
import io.systole.kernel.PlainText;
import java.util.List;
import java.util.Optional;

/**
 * Predicts whether a working service fails over if its node is lost now. For a service on several
 * nodes, it describes the node whose loss is worst.
 *
 * @param node the lost node; for a service in a guest or bundle, the host
 * @param to the nodes on which the service would work afterwards; empty if it would stay down
 * @param outage the expected downtime; empty if the service would stay down
 * @param obstacle why the service would stay down
 */
public record Failover(
    String service,
    String node,
    ImmutableList<String> to,
    Optional<Estimate> outage,
    Optional<String> obstacle) {

  public boolean isPossible() {
    return obstacle.isEmpty();
  }

  /** The prediction as text, such as "can fail over from node1 to node2 in about 12 s". */
  public String text() {
    String places = String.join(", ", to);
    return PlainText.line(
        obstacle
            .map(why -> "cannot fail over from " + node + ": " + why)
            .or(() ->
                outage
                    .filter(time -> !time.equals(Estimate.NONE))
                    .map(time ->
                        "can fail over from " + node + " to " + places + " in " + time.text()))
            .orElse("would go on working on " + places + " without " + node));
  }

  /** The failovers of the services that a user may see, without hidden names. */
  public static ImmutableList<Failover> visible(List<Failover> whole, AclVisibility visibility) {
    return whole.stream()
        .filter(one -> visibility.showsState(one.service()))
        .map(one ->
            new Failover(
                one.service(),
                visibility.name(one.node()),
                one.to().stream().map(visibility::name).distinct().collect(toImmutableList()),
                one.outage().map(time -> time.visible(visibility)),
                one.obstacle().map(visibility::text)))
        .collect(toImmutableList());
  }
}

package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.kernel.PlainText;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/** The lines of the status about nodes that the cluster tries to fence in vain. */
public final class FailingFencings {

  private FailingFencings() {}

  /** Asks the fencer only if a node has to be fenced. */
  public static ImmutableList<String> of(ClusterClient cluster, Element cib) {
    List<String> unclean =
        Services.present(cib).nodes().stream().filter(Node::unclean).map(Node::name).toList();
    if (unclean.isEmpty()) {
      return ImmutableList.of();
    }
    try {
      return lines(unclean, cluster.fenceHistory());
    } catch (AdminException e) {
      return ImmutableList.of("", "The fencing history can't be read: " + e.getMessage());
    }
  }

  static ImmutableList<String> lines(List<String> unclean, Element history) {
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    for (String node : unclean) {
      List<Element> failures = failuresInARow(node, history);
      if (!failures.isEmpty()) {
        String times = failures.size() == 1 ? "once" : failures.size() + " times";
        lines.add(
            "",
            "Fencing of "
                + node
                + " has failed "
                + times
                + ". The cluster tries again at growing intervals.",
            "  last reason: " + PlainText.line(failures.getLast().attribute("reason", "")),
            "  Repair its device, or switch it off and run: stonith_admin --confirm " + node);
      }
    }
    return lines.build();
  }

  /** The cluster's own attempts since the last success. */
  private static List<Element> failuresInARow(String node, Element history) {
    List<Element> failures = new ArrayList<>();
    for (Element operation : history.children("fenced")) {
      if (!operation.attribute("target", "").equals(node)) {
        continue;
      }
      String status = operation.attribute("status", "");
      if (status.equals("ok")) {
        failures.clear();
      } else if (!status.equals("pending")
          && operation.attribute("client", "").equals("controller")) {
        failures.add(operation);
      }
    }
    return failures;
  }
}

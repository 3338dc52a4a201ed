package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;

import io.systole.xml.Element;

/** A cluster of three nodes with one service, web, and the scheduler's answers for it. */
public final class WebService {

  private WebService() {}

  static final Element START = operation(1, "web", "start", 2);

  /** Starts web on n2 if it is not there yet, and recovers it on n3 once n2 is known to be down. */
  static Element webOnTwo(Element cib) {
    if (runsOn(cib, 2) || runsOn(cib, 3)) {
      boolean lost = state(cib, 2, "crmd").equals("offline");
      if (lost && state(cib, 2, "expected").equals("member")) {
        return graph(
            event(1, "stonith", 2, "CRM_meta_stonith_action", "off"),
            operation(2, "web", "start", 3));
      }
      return graph();
    }
    return state(cib, 2, "expected").equals("down")
        ? graph(operation(1, "web", "start", 3))
        : graph(START);
  }

  static boolean runsOn(Element cib, int number) {
    return cib.descendants()
        .filter(e -> e.is("lrm_rsc_op") && e.attribute("on_node", "").equals("n" + number))
        .anyMatch(e -> e.id().equals("web_last_0") && e.attribute("operation", "").equals("start"));
  }

  static String state(Element cib, int number, String attribute) {
    return cib.descendants()
        .filter(e -> e.is("node_state") && e.attribute("uname", "").equals("n" + number))
        .map(e -> e.attribute(attribute, ""))
        .findFirst()
        .orElse("");
  }

  public static TestCluster running() {
    TestCluster cluster = new TestCluster(3);
    cluster.scheduler = WebService::webOnTwo;
    return cluster.start(1, 2, 3);
  }
}

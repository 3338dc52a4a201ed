package io.systole.admin;

import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Constraints;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;

/** A sample of three nodes on which operations have run for 200 of at most 600 seconds. */
public final class BusyCib {
  public static final long NOW = 1_000_200;

  private static final String[] NODES = {"n1", "n2", "n3"};
  private static final String RECENT = "last-rc-change=" + (NOW - 5);

  private final CibBuilder cib =
      CibBuilder.nodes(NODES).versioned().root("execution-date", Long.toString(NOW));

  public BusyCib() {
    List.of(NODES).forEach(node -> cib.actionLimit(node, 2));
  }

  /** Adds a stopped primitive that prefers a node and can migrate. */
  public BusyCib resource(String id, String node) {
    cib.resources(Resources.primitive(id, "allow-migrate=true"));
    cib.constraints(Constraints.at(id, node, "100"));
    List.of(NODES).forEach(each -> cib.ran(each, id, "monitor=7", RECENT));
    return this;
  }

  public BusyCib started(String id, String node) {
    cib.ran(node, id, "start=0", RECENT, "id=" + id + "_last_0");
    return this;
  }

  public BusyCib order(String first, String then) {
    cib.constraints(Constraints.order(first, then));
    return this;
  }

  public BusyCib option(String name, String value) {
    cib.option(name, value);
    return this;
  }

  /** Adds a fence device, and lets a node be lost. */
  public BusyCib lost(String node) {
    cib.fencing().lost(node);
    return this;
  }

  /** Adds an entry of the ledger. A migration leads from n1 to n2. */
  public BusyCib runs(String id, String operation, String node) {
    cib.underWay(
        node,
        id,
        operation,
        "since=1000000",
        "timeout=600000",
        "CRM_meta_migrate_source=n1",
        "CRM_meta_migrate_target=n2",
        "CRM_meta_notify_type=pre",
        "CRM_meta_notify_operation=stop");
    return this;
  }

  /** Adds a pending entry of the history. */
  public BusyCib pending(String id, String operation, String node) {
    cib.pending(node, id, operation, RECENT);
    return this;
  }

  public Element build() {
    return cib.build();
  }

  public String text() {
    return Xml.write(build());
  }
}

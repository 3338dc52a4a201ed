package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;

import com.google.common.collect.ImmutableMap;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.stream.Stream;

/** Recoveries with features that the generators seldom combine. */
final class SmallRecoveries {
  private SmallRecoveries() {}

  static ImmutableMap<String, Element> all() {
    return ImmutableMap.<String, Element>builder()
        .put("hung database", hungDatabase().build())
        .put("primary promoted again", failedPrimary().build())
        .put("guest with a failed stop", failedStopInGuest().build())
        .put("lost base", lostBase().build())
        .put("ordered stops", orderedStops().build())
        .put("first scores", replicas().build())
        .put("former primary with old parameters", changedPrimary().build())
        .put("blocked promotion", blockedPromotion().build())
        .put("dependents that get no node", strandedDependents().build())
        .put("migration in a cloned group", migrationInClonedGroup().build())
        .put("migration beside a demotion", migrationBesideDemotion().build())
        .put("migration beside notifications", migrationBesideNotifications().build())
        .put("stop after another migration", stopAfterMigration().build())
        .buildOrThrow();
  }

  private static CibBuilder migrationInClonedGroup() {
    return CibBuilder.nodes("n1", "n2")
        .resources(
            cloned("base", group("g", movable("vm")), "globally-unique=true", "clone-max=1"),
            group("app", primitive("db"), primitive("web")))
        .constraints(order("base", "app"))
        .to(cib -> moving(cib, "base"))
        .set("app", "target-role=Stopped");
  }

  private static CibBuilder migrationBesideDemotion() {
    return CibBuilder.nodes("n1", "n2")
        .resources(
            group("base", movable("vm")),
            cloned("dbs", primitive("db"), "promotable=true", "notify=true"))
        .status("n1", "master-db", "10")
        .constraints(order("base", "dbs", "first-action=start", "then-action=promote"))
        .to(cib -> moving(cib, "base"))
        .set("dbs", "target-role=Unpromoted");
  }

  private static CibBuilder migrationBesideNotifications() {
    return CibBuilder.nodes("n1", "n2")
        .resources(group("base", movable("vm")), cloned("dbs", primitive("db"), "notify=true"))
        .constraints(order("base", "dbs", "kind=Optional"))
        .to(cib -> moving(cib, "base"))
        .constraints(ban("dbs", "n1"));
  }

  private static CibBuilder stopAfterMigration() {
    return CibBuilder.nodes("n1", "n2")
        .resources(movable("a"), movable("b"))
        .constraints(
            order(
                "b",
                "a",
                "kind=Optional",
                "first-action=start",
                "then-action=stop",
                "symmetrical=false"))
        .to(cib -> moving(cib, "a", "b"));
  }

  private static String movable(String id) {
    return primitive(id, "allow-migrate=true");
  }

  /** Starts the cluster with these resources on n1, and then sends them to n2. */
  private static CibBuilder moving(CibBuilder cib, String... resources) {
    Stream.of(resources).forEach(one -> cib.constraints(at(one, "n1", "50")));
    Plans.running(cib);
    Stream.of(resources).forEach(one -> cib.constraints(at(one, "n2")));
    return cib;
  }

  /**
   * The wishes of {@code fs} leave no node for {@code ip}, so those of {@code db} are not heard.
   */
  private static CibBuilder strandedDependents() {
    return CibBuilder.nodes("n1", "n2")
        .also("<rsc_defaults><meta resource-stickiness='1000'/></rsc_defaults>")
        .resources(primitive("ip"), primitive("fs"), primitive("db"))
        .constraints(
            at("ip", "n2", "-10"),
            at("fs", "n1", "-100"),
            at("db", "n2", "INFINITY"),
            with("fs", "ip"),
            with("db", "fs"));
  }

  private static CibBuilder hungDatabase() {
    return CibBuilder.nodes("n1")
        .resources(group("g", monitored(primitive("db"), "interval=10s"), primitive("app")))
        .ran("n1", "db", "start=0 monitor/10000=1!")
        .ran("n1", "app", "start=0");
  }

  private static CibBuilder failedPrimary() {
    String db = monitored(primitive("db"), "interval=9s", "role=Promoted", "on-fail=demote");
    return CibBuilder.nodes("n1")
        .resources(
            cloned("dbs", db, "promotable=true"), cloned("ups", promoted(), "promotable=true"))
        .constraints(
            "<rsc_order id='o' first='dbs' first-action='promote' then='ups' then-action='promote'/>")
        .status("n1", "master-db", "10")
        .status("n1", "master-up", "10")
        .ran("n1", "db", "promote=0 monitor/9000=9!")
        .ran("n1", "up", "promote=0");
  }

  private static String promoted() {
    return monitored(primitive("up"), "interval=8s", "role=Promoted");
  }

  private static CibBuilder failedStopInGuest() {
    return CibBuilder.nodes("n1")
        .fencing()
        .resources(primitive("vm", "remote-node=g"), primitive("db"))
        .constraints(at("db", "g", "INFINITY"), at("vm", "n1"))
        .ran("n1", "vm", "start=0")
        .connected("n1", "g", "start=0")
        .ran("g", "db", "start=0 stop=1!")
        .status("g", "fail-count-db#stop_0", "INFINITY");
  }

  private static CibBuilder lostBase() {
    return CibBuilder.nodes("n1")
        .resources(primitive("fs"), primitive("db"), primitive("app"))
        .constraints(order("fs", "db"), order("db", "app"))
        .ran("n1", "fs", "monitor=7")
        .ran("n1", "db", "start=0")
        .ran("n1", "app", "start=0");
  }

  private static CibBuilder orderedStops() {
    return CibBuilder.nodes("n1", "n2", "n3")
        .resources(cloned("dbs", primitive("db"), "ordered=true"))
        .to(Plans::running)
        .set("dbs", "target-role=Stopped");
  }

  private static CibBuilder replicas() {
    return CibBuilder.nodes("n1", "n2", "n3")
        .resources(cloned("dbs", monitored(primitive("db"), "interval=10s"), "promotable=true"));
  }

  private static CibBuilder changedPrimary() {
    return CibBuilder.nodes("n1", "n2")
        .resources(cloned("dbs", primitive("db"), "promotable=true"))
        .status("n1", "master-db", "10")
        .to(Plans::running)
        .status("n2", "master-db", "20")
        .parameter("db", "port=2");
  }

  private static CibBuilder blockedPromotion() {
    return replicas()
        .resources(primitive("far", "target-role=Stopped"))
        .status("n1", "master-db", "10")
        .constraints("<rsc_order id='o' first='far' then='dbs' then-action='promote'/>");
  }
}

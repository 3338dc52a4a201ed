package io.systole.scheduler;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;

import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;

/** Drawn CIBs on which a law once failed. They are written out, so the generator may change. */
public final class PastFindings {
  private static final String MIGRATES = "allow-migrate=true";
  private static final String RUNS = "start=0 monitor/10000=0";
  private static final String FAILED = "start=0 monitor/10000=1";
  private static final String STOPPED = "start=0 stop=0";

  private PastFindings() {}

  public static Element groupAfterPartialClone() {
    return sticky("n1", "n2", "n3", "n4")
        .resources(
            group("r0", watched("r0-0")),
            cloned("r1", watched("r1-x")),
            cloned("r2", watched("r2-x"), "interleave=true"),
            group("r3", watched("r3-0"), watched("r3-1"), watched("r3-2")))
        .constraints(
            order("r2", "r3", "kind=Mandatory"),
            order("r1", "r2", "kind=Mandatory"),
            with("r1", "r0"),
            at("r0", "n4", "-1000000"))
        .build();
  }

  public static Element optionalOrderOfInterleavedClones() {
    return sticky("n1", "n2")
        .resources(
            cloned("r0", watched("r0-x"), "interleave=true"),
            watched("r1"),
            cloned("r2", watched("r2-x"), "interleave=true"),
            group("r3", watched("r3-0"), watched("r3-1")))
        .constraints(
            order("r0", "r1", "kind=Mandatory"),
            at("r0", "n2", "-1000000"),
            order("r0", "r2", "kind=Optional"),
            at("r0", "n1", "100"))
        .build();
  }

  static Element migrationOfNotifiedInstance() {
    String[] meta = {"interleave=true", "ordered=true", "notify=true"};
    String group =
        group("r0g", primitive("r0x", "target-role=Stopped", MIGRATES), primitive("r0y", MIGRATES));
    return CibBuilder.nodes("n0", "n1", "n2")
        .resources(
            cloned("r0", group, meta),
            watched("r1", MIGRATES, "resource-stickiness=63"),
            cloned("r2", watched("r2x", MIGRATES), meta))
        .constraints(at("r0", "n1", "100"))
        .ran("n0", "r0y", RUNS)
        .ran("n0", "r1", STOPPED)
        .ran("n0", "r2x", "start=1")
        .ran("n1", "r0y", "monitor=7")
        .ran("n1", "r1", STOPPED)
        .status("n2", "shutdown", "1")
        .ran("n2", "r0x", RUNS)
        .ran("n2", "r2x", "start=0")
        .build();
  }

  static Element migrationInOrderedClone() {
    return CibBuilder.nodes("n0", "n1", "n2", "n3")
        .fencing()
        .resources(
            group("r0", primitive("r0x"), primitive("r0y"), watched("r0z", MIGRATES)),
            primitive("r1", "is-managed=false"),
            cloned("r2", primitive("r2x", MIGRATES), "ordered=true"))
        .constraints(with("r0", "r0", "-INFINITY"))
        .ran("n0", "r0x", "monitor=7")
        .ran("n0", "r0y", FAILED)
        .ran("n0", "r0z", FAILED)
        .ran("n0", "r2x", FAILED)
        .ran("n1", "r0x", RUNS)
        .ran("n1", "r0y", "start=1")
        .ran("n1", "r0z", FAILED)
        .status("n2", "standby", "true")
        .ran("n2", "r0x", "start=1")
        .ran("n2", "r0z", FAILED)
        .ran("n2", "r2x", STOPPED)
        .status("n3", "standby", "true")
        .ran("n3", "r0y", STOPPED)
        .ran("n3", "r0z", "monitor=7")
        .ran("n3", "r2x", "start=0")
        .build();
  }

  private static CibBuilder sticky(String... nodes) {
    return CibBuilder.nodes(nodes)
        .versioned()
        .root("validate-with", "pacemaker-3.0")
        .root("crm_feature_set", "3.0.7")
        .also("<rsc_defaults><meta resource-stickiness='1000'/></rsc_defaults>");
  }
}

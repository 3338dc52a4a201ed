package io.systole.cib.resources;

import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.resources.ActiveInstanceLimits.Allowance;
import io.systole.kernel.NodeName;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers that the ledger takes from the configuration. */
final class ActiveInstanceLimitsTest {

  private static final int ANY = Integer.MAX_VALUE;

  @ParameterizedTest
  @CsvSource({
    "'', " + ANY + ", 1, true",
    "clone-max=2 promoted-max=2, 2, 2, true",
    "master-max=3, " + ANY + ", 3, true",
    "clone-max=many, " + ANY + ", 1, true",
    "globally-unique=true clone-max=4, 1, 1, false",
    "clone-node-max=2, 1, 1, false",
    "clone-node-max=2 globally-unique=false, " + ANY + ", 1, true"
  })
  void aCloneGivesItsNumbersToEachMember(
      String meta, int instances, int promoted, boolean anonymous) throws CibException {
    String[] options = Splitter.on(' ').omitEmptyStrings().splitToList(meta).toArray(String[]::new);
    ActiveInstanceLimits allowed =
        read(fenced().resources(cloned("gs", group("g", primitive("a"), primitive("b")), options)));
    assertEquals(new Allowance(instances, promoted, anonymous, true), allowed.of("b:1"));
  }

  @Test
  void aPrimitiveAndAnUnknownIdMayRunOnce() throws CibException {
    ActiveInstanceLimits allowed = read(fenced().resources(primitive("a", "clone-max=3")));
    assertEquals(new Allowance(1, 1, false, true), allowed.of("a"));
    assertEquals(allowed.of("a"), allowed.of("deleted"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, fencing, true",
    "true, Quorum, false",
    "true, nothing, false",
    "false, fencing, false"
  })
  void theAdministratorMayChooseTheRisk(boolean fencing, String requires, boolean needed)
      throws CibException {
    CibBuilder cib = fencing ? fenced() : CibBuilder.nodes("n1").versioned();
    cib.resources(cloned("as", primitive("a"), "requires=" + requires));
    assertEquals(needed, read(cib).of("a").needsFencing());
  }

  @Test
  void guestsHaveTheirMachines() throws CibException {
    ActiveInstanceLimits allowed =
        read(
            fenced()
                .resources(
                    primitive("vm", "remote-node=Guest"),
                    bundle("web", primitive("httpd"), "replicas=2")));
    assertEquals("vm", allowed.machines().get(new NodeName("guest")));
    assertTrue(allowed.machines().getOrDefault(new NodeName("web-1"), "").matches("web-[a-z]+-1"));
    assertEquals(2, allowed.of("httpd").instances());
    assertEquals("[guest, n1, web-0, web-1]", allowed.nodes().toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <rsc_order id='c' first='r1' then='a'/>                                  | [r1]
          <rsc_order id='c' first='a' then='r1' kind='Optional'/>                  | [a, r1, r2]
          <rsc_order id='c' first='y' then='r1'/>                                  | [r1, r2, x, y]
          <rsc_order id='c' first='r1' first-action='stop' then='g'/>              | [r1, r2, x, y]
          <rsc_order id='c' first='a' then='r2'/>                                  | [r1]
          <rsc_colocation id='c' rsc='a' with-rsc='r1' score='INFINITY'/>          | [r1]
          <rsc_order id='c'><resource_set id='s'>REFERENCES</resource_set></rsc_order> | [a, r1, r2]
          """)
  void aConnectionHasPrerequisites(String constraint, String wanted) throws Exception {
    String references = "<resource_ref id='a'/><resource_ref id='r1'/><resource_ref id='x'/>";
    CibBuilder cib =
        fenced()
            .resources(connection("r1"), connection("r2"), primitive("a"))
            .resources(group("g", primitive("x"), primitive("y")))
            .constraints(constraint.replace("REFERENCES", references));
    assertEquals(wanted, String.valueOf(read(cib).awaited().get(new NodeName("r1"))));
  }

  @ParameterizedTest
  @CsvSource({
    "a, start, true",
    "a, migrate_to, false",
    "vm, start, false",
    "free, start, false",
    "ping, start, false",
    "ping, promote, true"
  })
  void anActivationWaitsForAnUnheardGuest(String resource, String operation, boolean waits)
      throws CibException {
    CibBuilder cib =
        fenced()
            .resources(primitive("vm", "remote-node=guest"), primitive("a"))
            .resources(primitive("free", "requires=quorum"), cloned("pings", primitive("ping")));
    assertEquals(waits, read(cib).waitsFor(new NodeName("guest"), resource, operation));
  }

  @Test
  void aClusterNodeMayHoldEachInstanceOutsideTheBundles() {
    CibBuilder cib =
        fenced()
            .resources(connection("r1"), group("g", primitive("a")))
            .resources(cloned("dbs", primitive("db"), "promotable=true"))
            .resources(cloned("ips", primitive("ip"), "globally-unique=true"))
            .resources(bundle("box", primitive("httpd"), "replicas=1"));
    assertEquals(
        "{a=false, box-podman-0=false, db=true, ip:0=false, ip:1=false}",
        RunnableResourceIds.of(ResolvedConfiguration.of(cib.build(), 0)).toString());
  }

  @Test
  void theSameConfigurationIsReadOnce() throws CibException {
    Cib cib = Cib.of(fenced().resources(primitive("a")).build());
    ActiveInstanceLimits first = ActiveInstanceLimits.NONE.renewed(cib, 0);
    assertSame(first, first.renewed(cib, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <op name='stop' interval='0' on-fail='ignore'/>                      | stop    | true
          <op name='stop' interval='0' on-fail='block'/>                       | stop    | false
          <op name='monitor' interval='5s' on-fail='ignore'/>                  | monitor | false
          <op name='monitor' interval='0' on-fail='Ignore'/>                   | monitor | true
          <op name='monitor' interval='5s' role='Promoted' on-fail='ignore'/>  | demote  | false
          <op name='monitor' interval='5s' role='Promoted' on-fail='ignore'/>  | stop    | false
          """)
  void anIgnoredFailureIsReadFromItsOperation(String op, String operation, boolean ignored) {
    Element cib = ShortXml.cib("<p id='a'><operations>" + op + "</operations></p>");
    assertEquals(
        ignored, IgnoredFailures.include(ResolvedConfiguration.of(cib, 0), "a:0", operation));
  }

  private static CibBuilder fenced() {
    return CibBuilder.nodes("n1").versioned().fencing();
  }

  private static ActiveInstanceLimits read(CibBuilder cib) throws CibException {
    return ActiveInstanceLimits.NONE.renewed(Cib.of(cib.build()), 0);
  }
}

package io.systole.cib.resources;

import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.resources.Allowances.Allowance;
import io.systole.kernel.NodeName;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers that the ledger takes from the configuration. */
final class AllowancesTest {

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
    Allowances allowed =
        read(fenced().resources(cloned("gs", group("g", primitive("a"), primitive("b")), options)));
    assertEquals(new Allowance(instances, promoted, anonymous, true), allowed.of("b:1"));
  }

  @Test
  void aPrimitiveAndAnUnknownIdMayRunOnce() throws CibException {
    Allowances allowed = read(fenced().resources(primitive("a", "clone-max=3")));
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
    Allowances allowed =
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

  @Test
  void theSameConfigurationIsReadOnce() throws CibException {
    Cib cib = Cib.of(fenced().resources(primitive("a")).build());
    Allowances first = Allowances.NONE.renewed(cib, 0);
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
          <op name='monitor' interval='5s' role='Promoted' on-fail='ignore'/>  | demote  | true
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

  private static Allowances read(CibBuilder cib) throws CibException {
    return Allowances.NONE.renewed(Cib.of(cib.build()), 0);
  }
}

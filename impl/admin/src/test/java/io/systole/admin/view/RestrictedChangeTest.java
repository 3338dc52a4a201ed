package io.systole.admin.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.Preview;
import io.systole.admin.json.RecordJson;
import io.systole.admin.plan.Step;
import io.systole.admin.plan.TransitionSequence;
import io.systole.scheduler.state.Origin;
import io.systole.testing.AclNode;
import io.systole.testing.LoneNode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The CIB manager plans, verifies and signs the changes of alice, who sees only web. */
class RestrictedChangeTest {
  private LoneNode node;
  private Session alice;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    node = AclNode.start(folder);
    node.ask(
        """
        <change><create section='constraints'><rsc_order id='after' first='web' then='payroll'/></create>
          <modify section='' create='true'><cib have-quorum='1'><status><node_state id='1' uname='n1' in_ccm='true'
            crmd='online' join='member' expected='member'/></status></cib></modify></change>
        """);
    Element settled = TransitionSequence.of(node.ask("<query/>"), 0, Origin.LIVE).rest().cib();
    node.ask(
        "<change><replace section='status'>"
            + Xml.write(settled.child("status").orElseThrow())
            + "</replace></change>");
    alice =
        new Session(node.file(), new Caller("test", _ -> "", false, _ -> {})) {
          @Override
          protected Optional<String> user() {
            return Optional.of("alice");
          }
        };
  }

  @AfterEach
  void stop() {
    alice.close();
    node.close();
  }

  @Test
  void herPreviewHasTheHiddenDependentAndForbidsTheInterruption() throws Exception {
    Action<String> stop = BasicResourceActions.setMeta("web", "target-role", "Stopped");
    Preview preview = Changes.preview(alice, stop, Instant.now()).preview().orElseThrow();
    assertEquals(
        List.of("web", AclVisibility.HIDDEN),
        preview.plan().interruptions().stream().map(Step::resource).toList());
    assertFalse(RecordJson.of(preview).matches(".*(payroll|n1).*"));
    assertEquals(
        AdminException.Kind.UNSAFE,
        assertThrows(
                AdminException.class,
                () -> Changes.applyWithoutInterruption(alice, stop, preview.basis()))
            .kind());
  }

  @Test
  void sheIsTheLastAuthorAndHerWaitEnds() throws Exception {
    Changes.Done<String> done =
        Changes.apply(
            alice,
            BasicResourceActions.setMeta("web", "target-role", "Started"),
            Instant.now(),
            _ -> {});
    assertEquals(Optional.of("alice"), node.ask("<query/>").attribute("update-user"));
    Outcome outcome =
        Outcome.await(alice, done.expectation().with(List.of("payroll")), Duration.ofMinutes(5));
    assertEquals(
        List.of(new Outcome.Service("web", true, ImmutableList.of(AclVisibility.HIDDEN))),
        outcome.services());
  }
}

package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.JsonObject;
import io.systole.admin.actions.EditBatch;
import io.systole.testing.WebClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several edits are one change, on the pages and in the API. */
class CollectedEditsTest {
  private static final String BATCH = "/api/v1/actions/batch";
  private static final String TWO =
      "'edits':[{'action':'stop','fields':{'resource':'web'}},{'action':'ban','fields':{'resource':'payroll','node':'n2'}}]";

  private ConsoleNode site;
  private WebClient root;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    site = new ConsoleNode(folder);
    root = site.root();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void collectedEditsAreOneVersion() throws Exception {
    String before = site.cib();
    long epoch = epoch();
    collect("stop?resource=web").shows("1 edit is collected");
    Form second =
        Form.at(root, "/actions/standby?node=n1")
            .shows("includes your 1 collected edit", "target-role");
    assertFalse(second.offers("apply"));
    Form list =
        second.press("collect").shows("systole resource stop web", "systole node standby n1");
    second.press("collect").shows("2 edits are collected");
    Form.at(root, "/").shows("2 collected edits, not applied");
    Form.at(site.root(), "/collected").shows("No edit is collected");
    assertEquals(before, site.cib());

    list.press("apply").shows("has accepted the change");

    assertEquals(epoch + 1, epoch());
    assertTrue(site.cib().contains("Stopped") && site.cib().contains("standby"));
    assertFalse(root.get("/").body().contains("not applied"));
  }

  @Test
  void aChangeAfterThePreviewIsAConflictAndKeepsTheEdits() throws Exception {
    Form list = collect("stop?resource=web");
    site.touch("payroll");
    Form again = list.press("apply").shows("changed the configuration meanwhile", "1 edit is");
    assertFalse(site.cib().contains("Stopped"));
    again.press("apply").shows("has accepted the change");
  }

  @Test
  void anEditOfAnotherWindowIsNotAppliedUnseen() throws Exception {
    Form first = collect("stop?resource=web");
    collect("stop?resource=payroll");
    first.press("apply").shows("changed in another window");
    Form list = first.press("remove-0").shows("changed in another window", "2 edits are");
    assertFalse(site.cib().contains("Stopped"));
    Form rest = list.press("remove-0").shows("1 edit is", "stop payroll");
    rest.press("discard").shows("No edit is collected");
  }

  @Test
  void anUrgentActionPassesTheCollectedEdits() throws Exception {
    collect("stop?resource=web");
    Form.at(root, "/actions/standby?node=n1")
        .press("alone")
        .shows("leaves out your 1 collected edit")
        .press("apply")
        .shows("has accepted", "1 collected edit, not applied");
    assertTrue(site.cib().contains("standby") && !site.cib().contains("Stopped"));
    Form fence = Form.at(root, "/actions/fence?node=n2").shows("does more than edit");
    assertFalse(fence.offers("collect"));
    fence.send("collect");
    Form.at(root, "/collected").shows("1 edit is");
  }

  @Test
  void aFormBeginsWithTheCollectedEditsAndShowsNoSecret() throws Exception {
    String[] typed = {
      "parameter.password", "hunter-2-secret", "meta.priority", "17", "force", "on"
    };
    Form list =
        Form.at(root, "/actions/update-resource?resource=web")
            .press("preview", typed)
            .press("collect", typed);
    Form next = Form.at(root, "/actions/update-resource?resource=web");
    assertTrue(next.page().contains("value=\"17\""));
    assertFalse((list.page() + next.page()).contains("hunter-2"));
    list.press("apply");
    assertTrue(site.cib().contains("hunter-2-secret"));
  }

  @Test
  void onlyTheSumHasToBeValid() throws Exception {
    String options = "set-options?step=preview&option.stonith-enabled=";
    Form invalid = Form.at(root, "/actions/" + options + "true");
    assertFalse(invalid.offers("apply"));
    assertFalse(invalid.press("collect", "option.stonith-enabled", "true").offers("apply"));
    Form.at(root, "/actions/set-options")
        .press("preview", "option.stonith-enabled", "no")
        .press("collect", "option.stonith-enabled", "no")
        .press("apply")
        .shows("has accepted");
  }

  @Test
  void theApiMakesOneVersionOrNone() throws Exception {
    WebClient program = site.program();
    long epoch = epoch();
    JsonObject preview = program.post(BATCH + "/preview", json(TWO)).json();
    assertEquals(
        "systole resource stop web\nsystole resource ban payroll n2",
        preview.get("command").getAsString());
    site.touch("payroll");
    assertEquals(
        409,
        program
            .post(BATCH, json(TWO + ",'basis':" + preview.getAsJsonObject("preview").get("basis")))
            .status());
    String partly =
        TWO.replaceFirst("'ban'.*", "'set-options','fields':{'option':{'batch-limit':3}}}]");
    assertEquals(403, site.alice().act("batch", json(partly)).status());
    assertEquals(403, site.reader().act("batch", json(TWO)).status());
    WebClient.Answer wrong = program.act("batch", json(TWO.replace("n2", "n9")));
    assertTrue(wrong.status() == 404 && wrong.body().contains("edit 2: "), wrong.body());
    assertEquals(epoch + 1, epoch());

    assertEquals(200, program.act("batch", json(TWO)).status());

    assertEquals(epoch + 2, epoch());
    assertTrue(site.cib().contains("Stopped") && site.cib().contains("cli-ban-payroll"));
  }

  @Test
  void wrongBodiesAreRefused() throws Exception {
    WebClient program = site.program();
    String stop = "{'action':'stop','fields':{'resource':'web'}}";
    for (String body :
        List.of(
            "",
            "'edits':[]",
            "'edits':{}",
            "'edits':[1]",
            "'edits':[{}]",
            "'edits':[{'action':'stop'}]",
            "'edits':[{'action':'batch'}]",
            "'edits':[{'action':'stop','resource':'web'}]",
            "'edits':[{'action':'stop','fields':[]}]",
            "'edits':[" + stop + "],'force':true",
            "'edits':[{'action':'fence','fields':{'node':'n2'}}]",
            "'edits':[" + (stop + ",").repeat(EditBatch.MAX_EDITS) + stop + "]")) {
      assertEquals(400, program.post(BATCH + "/preview", json(body)).status(), body);
    }
    assertEquals(400, program.post(BATCH, json(TWO)).status());
  }

  @CanIgnoreReturnValue
  private Form collect(String action) throws IOException {
    return Form.at(root, "/actions/" + action).press("collect");
  }

  private long epoch() throws Exception {
    return Long.parseLong(site.cib().replaceFirst("(?s).*? epoch=\"(\\d+)\".*", "$1"));
  }

  private static String json(String members) {
    return "{" + members.replace('\'', '"') + "}";
  }
}

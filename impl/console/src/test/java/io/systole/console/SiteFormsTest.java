package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ObjectArrays;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.testing.WebClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms for tags, tickets, access lists and secrets lead to the change that they show. */
class SiteFormsTest {

  @Test
  void typedArgumentsReachTheCluster(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      WebClient root = site.root();
      submit(
          root,
          "set-tag",
          "systole tag set shop web payroll",
          "tag",
          "shop",
          "member",
          "web\r\npayroll");
      submit(
          root,
          "set-acl-role",
          "systole acl role shopper read=/cib write=id:web",
          "role",
          "shopper",
          "permission",
          "read=/cib\nwrite=id:web");
      submit(
          root, "set-acl-user", "systole acl user bob shopper", "user", "bob", "role", "shopper");
      site.node.ask(
          "<change><create section='constraints'><rsc_ticket id='needs' rsc='web' ticket='east'/></create></change>");
      submit(
          root,
          "update-constraint",
          "systole constraint update needs loss-policy=freeze",
          "constraint",
          "needs",
          "further-setting",
          "loss-policy=freeze");
      Form.at(root, "/actions/grant-ticket?ticket=east")
          .shows("other sites")
          .press("apply")
          .shows("accepted");

      Form.at(root, "/configuration")
          .shows("east granted", "shop web", "user bob shopper", "loss-policy=freeze");
    }
  }

  @Test
  void aSecretIsTypedAfterThePreviewAndNeverShown(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      // Another node would be visited by ssh.
      site.node.ask("<change><delete section='nodes'><node id='2'/></delete></change>");
      String[] names = {"resource", "web", "parameter", "key", "force", "true"};
      Form preview = Form.at(site.root(), "/actions/set-secret").press("preview", names);
      preview.press("apply", names).shows("is empty");
      Form done =
          preview
              .press(
                  "apply",
                  ObjectArrays.concat(names, new String[] {"value", "s3cr3t"}, String.class))
              .shows("accepted");

      assertFalse((done.page() + site.cib()).contains("s3cr3t"));
      assertEquals(
          "s3cr3t", Secrets.of(NodeConfiguration.read(site.node.file())).checked("web", "key"));
      Form.at(site.root(), "/configuration").shows("web key");
      Form back =
          Form.at(site.root(), "/actions/unstash-secret?resource=web&parameter=key")
              .shows("can then read");
      assertFalse(back.page().contains("s3cr3t"));
      Form.at(site.alice(), "/actions/unstash-secret?resource=web&parameter=key")
          .shows("root and the cluster");
    }
  }

  private static void submit(WebClient browser, String action, String command, String... typed)
      throws IOException {
    Form.at(browser, "/actions/" + action)
        .press("preview", typed)
        .shows(command)
        .press("apply", typed)
        .shows("accepted");
  }
}

package io.systole.process;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.systole.process.ConsoleSteps.answers;
import static io.systole.process.ConsoleSteps.apply;
import static io.systole.process.ConsoleSteps.go;
import static io.systole.process.ConsoleSteps.named;
import static io.systole.process.ConsoleSteps.press;
import static io.systole.process.ConsoleSteps.pressByKeyboard;
import static io.systole.process.ConsoleSteps.tile;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Closer;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.console.Console;
import io.systole.console.Settings;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.node.access.RemoteAccounts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Uses the console in a browser. The tests share one cluster, which loses a node late. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
@Tag("lab")
class ConsoleBrowserTest {
  private static final String PASSWORD = "correct horse";
  private static final String SECRET = "open-sesame-4711";
  private static final String ROOT = System.getProperty("user.name");

  private final Closer closer = Closer.create();
  private RealCluster cluster;
  private Chromium browser;
  private Console console;
  private LocalNode own;

  @BeforeAll
  void start() throws Exception {
    Path program = Chromium.program();
    cluster = RealCluster.prepared();
    closer.register(cluster::close);
    cluster.start();
    own = cluster.otherThan(cluster.serviceNode(cluster.nodes().getFirst()));
    Path accounts =
        Files.createFile(
            own.folder().resolve("accounts"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(accounts, RemoteAccounts.line("carol", PASSWORD) + "\n");
    Element configuration = Xml.parse(Files.readString(own.configuration()));
    Files.writeString(
        own.configuration(),
        Xml.writeIndented(
            configuration.plus(Element.of("remote", "accounts", accounts.toString()))));
    console = serve();
    browser = new Chromium(program);
    closer.register(browser::close);
  }

  @AfterEach
  void closeWindows() {
    browser.closeWindows();
  }

  @AfterAll
  void stop() throws IOException {
    closer.close();
  }

  @Test
  @Order(1)
  void eachPageAnswersItsQuestionAndIsAccessible() throws Exception {
    Page page = admin("/");
    assertThat(page.locator("#source")).containsText("Seen from " + own.name());
    assertThat(page.locator("#source")).containsText("with quorum");
    answers(page, "/", "services run.", "overview");
    answers(page, "/services/shop", "shop runs on " + serviceNode(), "service");
    assertThat(page.locator("#card-scores-of-data")).containsText("+100");
    answers(page, "/nodes/" + serviceNode(), "You can take " + serviceNode() + " down", "node");
    assertThat(page.locator("#card-if-you-drain-it"))
        .containsText("Move web from " + serviceNode());
    answers(page, "/resilience", "failure stops a service", "resilience");
    answers(page, "/configuration", "constraints.", "configuration");
    go(page, "/what-if");
    page.locator("[name=lost][value=" + serviceNode() + "]").check();
    assertThat(page.locator("h1")).containsText("All services would survive");
    assertThat(page.locator(".picture")).containsText("fence " + serviceNode());
    Chromium.inspect(page, "what-if");
    page.locator("[name=lost][value=" + own.name() + "]").check();
    assertThat(page.locator("h1")).containsText("would stay down");
  }

  @Test
  @Order(2)
  void aMoveIsPreviewedAndAppliedByKeyboard() throws Exception {
    String from = serviceNode();
    String to = thirdNode();
    Page page = admin("/");
    Page watcher = admin("/");
    page.bringToFront();
    pressByKeyboard(page, tile(page, from).getByRole(AriaRole.LINK));
    pressByKeyboard(page, named(page, AriaRole.LINK, "Move"));
    page.getByLabel("Node").selectOption(to);
    pressByKeyboard(page, named(page, AriaRole.BUTTON, "Preview"));
    assertThat(page.locator("#card-plan")).containsText("Move web from " + from + " to " + to);
    assertThat(page.locator("#command")).hasText("systole resource move shop " + to);
    assertEquals(from, serviceNode());
    Chromium.inspect(page, "move");
    pressByKeyboard(page, named(page, AriaRole.BUTTON, "Apply"));
    assertThat(tile(watcher, to)).containsText("started");
    assertThat(tile(watcher, from)).hasCount(0);

    go(page, "/services/shop");
    page.locator("#card-scores-of-data a[href*=element]").first().click();
    assertThat(page.locator("h1")).containsText("is a constraint");
    go(page, "/actions/clear?resource=shop");
    apply(page);
  }

  @Test
  @Order(3)
  void aResourceIsCreatedFromTheMetadataOfItsAgent() throws Exception {
    Page page = admin("/actions/create-resource");
    page.getByLabel("Agent").fill("ocf:systole:Dummy");
    press(page, "Continue");
    page.locator("#field-resource").fill("mail");
    assertThat(page.locator("[name='parameter.state']")).isVisible();
    page.getByText("Operations, utilization").click();
    page.getByLabel("Further parameters").fill("password=" + SECRET);
    page.locator("#field-force").check();
    press(page, "Preview");
    assertThat(page.locator("#command")).containsText("systole resource create mail");
    assertFalse(page.content().contains(SECRET));
    Chromium.inspect(page, "create");
    apply(page);
    go(page, "/services/mail");
    assertThat(page.locator("h1")).containsText("mail runs on");
    assertFalse(page.content().contains(SECRET));
  }

  @Test
  @Order(4)
  void twoEditorsOverwriteNeitherEachOtherNorASecret() throws Exception {
    Page first = editor("meta.priority", "5");
    Page second = editor("meta.migration-threshold", "7");
    assertFalse(first.content().contains(SECRET));
    apply(first);
    press(second, "Apply");
    assertThat(second.locator("#outcome [role=alert]"))
        .containsText("has changed the configuration meanwhile");
    assertFalse(configuration().contains("migration-threshold"));
    apply(second);
    for (String kept : List.of("name=\"priority\" value=\"5\"", "value=\"7\"", SECRET)) {
      assertTrue(configuration().contains(kept), kept);
    }
  }

  @Test
  @Order(4)
  void constraintsAndOptionsAreEditedAndReverted() throws Exception {
    Page page = admin("/actions/add-constraint?type=location");
    page.locator("#field-first").selectOption("shop");
    page.locator("#field-second").selectOption(own.name());
    page.locator("[name='setting.score']").fill("-17");
    press(page, "Preview");
    apply(page);
    assertTrue(configuration().contains("score=\"-17\""));
    go(page, "/configuration");
    page.locator("#card-history a").first().click();
    named(page, AriaRole.LINK, "Revert to the version before").click();
    apply(page);
    assertFalse(configuration().contains("score=\"-17\""));
    for (String link : List.of("Maintenance", "End maintenance")) {
      go(page, link.equals("Maintenance") ? "/configuration" : "/");
      named(page, AriaRole.LINK, link).click();
      assertThat(page.locator("#command")).containsText("maintenance-mode");
      assertThat(page.locator("#command")).not().containsText("stonith");
      Chromium.screenshot(page, "options");
      apply(page);
    }
    for (String action :
        List.of(
            "drain?node=" + own.name(), "cleanup?resource=web", "delete-resource?resource=shop")) {
      go(page, "/actions/" + action);
      assertEquals(1, named(page, AriaRole.BUTTON, "Apply").count(), page.innerText("main"));
    }
  }

  @Test
  @Order(4)
  void aRestartStopsAndStartsTheResource() throws Exception {
    String before = lastStartOfWeb();
    apply(admin("/actions/restart?resource=web"));
    cluster.awaitAllRun(own);
    assertNotEquals(before, lastStartOfWeb());
    assertFalse(configuration().contains("Stopped"));
  }

  @Test
  @Order(4)
  void aResourceAndItsConstraintAreOneChange() throws Exception {
    Page page = admin("/actions/create-resource?agent=ocf:systole:Dummy");
    page.locator("#field-resource").fill("cache");
    press(page, "Preview");
    press(page, "Collect with further edits");
    assertThat(page.locator("h1")).hasText("1 edit is collected.");
    named(page, AriaRole.LINK, "Add colocation").click();
    page.locator("#field-first").selectOption("cache");
    page.locator("#field-second").selectOption("shop");
    press(page, "Preview");
    press(page, "Add to the collected edits");
    assertThat(page.locator("h1")).hasText("2 edits are collected.");
    page.reload();
    assertThat(page.locator("#card-plan")).containsText("Start cache on " + serviceNode());
    Chromium.inspect(page, "collected");
    assertFalse(configuration().contains("cache"));
    apply(page);
    answers(page, "/services/cache", "cache runs on " + serviceNode(), "cache");
    apply(admin("/actions/delete-resource?resource=cache"));
  }

  @Test
  @Order(7)
  void theOutputOfAnAgentIsBesideItsFailure() throws Exception {
    String path = "/dev/null/<b>/";
    try (ClusterClient client = cluster.client(own)) {
      client.modify(
          "resources",
          SavedClusters.primitive("primitive", "backup")
              .plus(
                  SavedClusters.pairs("instance_attributes", "backup-file", "state", path + SECRET))
              .plus(SavedClusters.pairs("instance_attributes", "backup-key", "password", SECRET)));
    }
    Page page = admin("/services/backup");
    assertThat(page.locator("#card-failures .output")).hasCount(3);
    assertThat(page.locator("#card-failures .output").first()).containsText(path + "(hidden)");
    Chromium.inspect(page, "failure");
    page.locator("#card-history a").first().click();
    assertThat(page.locator("#card-output-of-the-agents")).containsText(path + "(hidden)");
    assertFalse(page.content().contains(SECRET));
    Chromium.inspect(page, "failure-incident");
    apply(admin("/actions/delete-resource?resource=backup"));
  }

  @Test
  @Order(5)
  void anUpdateKeepsFocusAndTypedText() throws Exception {
    Page page = admin("/configuration");
    page.locator("#filter").fill("mai");
    assertThat(page.locator("#card-resources tbody tr")).hasCount(1);
    page.evaluate("scrollTo(0, 40)");
    cluster.setProperty(own, "cluster-name", SavedClusters.MARKUP);
    assertThat(page.locator("#card-options")).containsText(SavedClusters.MARKUP);
    assertThat(page.locator("#filter")).isFocused();
    assertThat(page.locator("#filter")).hasValue("mai");
    assertEquals(40, page.evaluate("scrollY"));
    go(page, "/configuration");
    page.locator("#card-history a").first().click();
    assertThat(page.locator("#card-difference")).containsText(SavedClusters.MARKUP);
    Chromium.screenshot(page, "revision");
  }

  @Test
  @Order(6)
  void aUserWithFewRightsSeesAndChangesOnlyHerOwn() throws Exception {
    try (ClusterClient client = cluster.client(own)) {
      client.modify(
          "configuration",
          Xml.parse(
              """
              <acls>
                <acl_role id="mailer">
                  <acl_permission id="mailer-own" kind="write" reference="mail"/>
                  <acl_permission id="mailer-nodes" kind="read" xpath="/cib/configuration/nodes"/>
                  <acl_permission id="mailer-options" kind="read" xpath="/cib/configuration/crm_config"/>
                  <acl_permission id="mailer-status" kind="read" xpath="/cib/status"/>
                  <acl_permission id="mailer-others" kind="deny" xpath="//lrm_resource[@id!='mail']"/>
                </acl_role>
                <acl_target id="carol"><role id="mailer"/></acl_target>
              </acls>\
              """));
    }
    cluster.setProperty(own, "enable-acl", "true");
    Page page = browser.open(address("/configuration"));
    Chromium.inspect(page, "login");
    page.getByLabel("User").fill("carol");
    page.getByLabel("Password").fill(PASSWORD);
    page.keyboard().press("Enter");
    assertThat(page.locator("h1")).containsText("has 1 resource");
    assertThat(page.locator("#source")).containsText("you see a part of the cluster");
    for (String path :
        List.of(
            "/",
            "/incidents",
            "/nodes/" + own.name(),
            "/what-if",
            "/resilience",
            "/configuration")) {
      go(page, path);
      assertThat(page.getByText("Loading…")).hasCount(0);
      Chromium.screenshot(page, "restricted" + path.replace('/', '-'));
      assertThat(page.locator("main"))
          .not()
          .containsText(Pattern.compile("shop|web|defect|no quorum"));
    }
    assertThat(named(page, AriaRole.LINK, "Create resource")).isDisabled();
    assertThat(named(page, AriaRole.LINK, "Edit mail")).isEnabled();
    Chromium.inspect(page, "restricted");
    assertEquals(403, go(page, "/resilience"));
    go(page, "/actions/standby?node=" + own.name());
    assertThat(page.locator("#outcome [role=alert]")).isVisible();
    assertThat(named(page, AriaRole.BUTTON, "Apply")).hasCount(0);
    go(page, "/actions/stop?resource=mail");
    // Her preview of a fencing is refused, so she borrows the basis of this one.
    String refusal =
        String.valueOf(
            page.evaluate(
                """
                node => fetch("/api/v1/actions/fence", {
                  method: "POST",
                  headers: {"Content-Type": "application/json",
                            "X-CSRF-Token": document.querySelector("[name=csrf]").value},
                  body: JSON.stringify(
                    {node, confirm: node, basis: document.querySelector("[name=basis]").value})
                }).then(async answer => answer.status + " " + await answer.text())
                """,
                thirdNode()));
    assertTrue(refusal.startsWith("403") && refusal.contains("carol"), refusal);
    apply(page);
    go(page, "/services/mail");
    assertThat(page.locator("h1")).hasText("mail is stopped on purpose.");
    assertTrue(configuration().contains(SECRET));
  }

  @Test
  @Order(7)
  void aNodeIsFencedOnlyWhenItsNameIsTyped() throws Exception {
    Page page = admin("/actions/fence?node=" + serviceNode());
    assertThat(page.locator("#card-plan")).containsText("Fence " + serviceNode());
    page.locator("#field-confirm").fill(own.name());
    press(page, "Apply");
    assertThat(page.locator("#outcome")).containsText("was not confirmed");
    Chromium.screenshot(page, "fence");
    assertTrue(cluster.status(own).online(serviceNode()));

    String third = thirdNode();
    try (RebootWatch reboot = new RebootWatch(cluster.client(own), third)) {
      go(page, "/actions/fence?node=" + third);
      page.locator("#field-confirm").fill(third);
      apply(page);
      reboot.await();
    }
  }

  @Test
  @Order(8)
  void aServiceMovesWithoutAReloadWhenItsNodeLosesItsPower() throws Exception {
    String lost = serviceNode();
    Page page = admin("/");
    assertThat(tile(page, lost)).containsText("started");
    page.evaluate("window.sameDocument = true");
    cluster.cutPower(cluster.node(lost));
    assertThat(tile(page, lost).filter(new Locator.FilterOptions().setHasText("started")))
        .hasCount(0);
    Chromium.screenshot(page, "failover");
    assertThat(page.locator(".tile[id$='/shop']:not([id^='tile-" + lost + "/'])"))
        .containsText("started");
    assertEquals(true, page.evaluate("window.sameDocument"));
    Chromium.screenshot(page, "recovered");
    answers(page, "/incidents", " in the last 24 hours", "incidents");
    page.locator("#card-incidents").getByText(lost + " was lost").first().click();
    assertThat(page.locator(".picture")).containsText("fence " + lost);
    Chromium.inspect(page, "incident");
  }

  @Test
  @Order(9)
  void aLostConnectionIsShownWithLinksToTheOtherNodes() throws Exception {
    Page page = admin("/");
    assertThat(page.locator("body.connected")).isVisible();
    console.close();
    assertThat(page.locator("#lost")).isVisible();
    assertThat(page.locator("#lost a")).hasCount(2);
    Chromium.screenshot(page, "disconnected");
  }

  private Console serve() throws AdminException {
    Console started =
        Console.start(
            new Settings(
                own.configuration(),
                Optional.empty(),
                Settings.listen(Optional.of("127.0.0.1:0")),
                ImmutableList.of(),
                Optional.empty()));
    closer.register(started::close);
    return started;
  }

  private Page admin(String path) throws AdminException {
    Page page = browser.open(console.link(ROOT));
    if (!path.equals("/")) {
      go(page, path);
    }
    return page;
  }

  private Page editor(String field, String value) throws AdminException {
    Page page = admin("/actions/update-resource?resource=mail");
    page.getByText("Meta-attributes").first().click();
    page.locator("[name='" + field + "']").fill(value);
    press(page, "Preview");
    assertThat(named(page, AriaRole.BUTTON, "Apply")).isVisible();
    return page;
  }

  private String address(String path) {
    return URI.create(console.url()).resolve(path).toString();
  }

  private String serviceNode() throws AdminException {
    return cluster.serviceNode(own).name();
  }

  /** The node that has neither the service nor the console. */
  private String thirdNode() throws AdminException {
    List<String> taken = List.of(serviceNode(), own.name());
    return cluster.nodes().stream()
        .map(LocalNode::name)
        .filter(name -> !taken.contains(name))
        .findFirst()
        .orElseThrow();
  }

  /** The number of the call that has started it. */
  private String lastStartOfWeb() throws AdminException {
    try (ClusterClient client = cluster.client(own)) {
      String status = Xml.write(client.query("status"));
      return Pattern.compile("<lrm_rsc_op [^>]*operation_key=\"web_start_0\"[^>]*")
          .matcher(status)
          .results()
          .map(start -> start.group().replaceAll(".* call-id=\"(-?\\d+)\".*", "$1"))
          .findFirst()
          .orElseThrow(() -> new AssertionError(status));
    }
  }

  private String configuration() throws AdminException {
    try (ClusterClient client = cluster.client(own)) {
      return Xml.write(client.query("configuration"));
    }
  }
}

package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.systole.admin.AdminException;
import io.systole.console.access.ServerCertificate;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.web.Route;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerOptions;
import io.systole.posix.PrivateFiles;
import io.systole.testing.AclNode;
import io.systole.testing.WebClient;
import io.systole.xml.Xml;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nobody gets more from the console than on the command line. */
class ConsoleGuardsTest {

  private static final String NODES = "/api/v1/nodes";
  private static final String EVENTS = "/api/v1/events";

  private Path folder;
  private ConsoleNode site;

  @BeforeEach
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    site = new ConsoleNode(folder);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void everyRouteNeedsALoginExceptTheseFew() throws Exception {
    for (Route route : site.console.routes()) {
      if (route.kind() == Route.Kind.OPEN) {
        assertTrue(
            route.pattern().matches("/login.*|/static/.*|/api/v1/(openapi.json|schemas/.*)"),
            route.pattern());
        continue;
      }
      WebClient.Answer answer =
          WebClient.read(
              site.stranger.open(route.method(), route.pattern().replaceAll("[{}]", ""), ""));
      assertTrue(
          answer.status() == 401 || answer.header("Location").startsWith("/login"),
          route.pattern());
      assertTrue(answer.header("Content-Security-Policy").startsWith("default-src 'none'"));
    }
  }

  @Test
  void aLinkIsValidOnceAndASessionUntilItsLogout() throws Exception {
    String link = URI.create(site.control().link()).getPath();
    WebClient.Answer login = site.stranger.get(link);
    assertTrue(login.header("Set-Cookie").contains("HttpOnly; SameSite=Lax"));
    assertEquals(200, site.stranger.after(login).get(NODES).status());
    assertEquals(401, site.stranger.get(link).status());

    WebClient alice = site.alice();
    assertEquals(303, alice.post("/logout", "").status());
    assertEquals(401, alice.get(NODES).status());
  }

  @Test
  void aLoginLeadsToNoOtherSite() throws Exception {
    String right = "user=alice&password=" + AclNode.PASSWORD + "&next=";
    assertEquals("/nodes/n1", site.stranger.post("/login", right + "/nodes/n1").header("Location"));
    for (String next :
        List.of("//example.org", "/%5Cexample.org", "http://example.org", "/%0D%0Aa:b")) {
      assertEquals("/", site.stranger.post("/login", right + next).header("Location"));
    }
    assertEquals(401, site.stranger.post("/login", "user=alice&password=wrong").status());
  }

  @Test
  void aSessionEndsWithItsAccountAlsoInAStream() throws Exception {
    WebClient alice = site.alice();
    try (Socket stream = alice.open("GET", EVENTS, "")) {
      assertEquals("change", WebClient.next(stream, "event:"));
      PrivateFiles.write(site.accounts, "");
      assertEquals(401, alice.get(NODES).status());
      assertEquals("expired", nextBesidesBeats(stream));
      assertEquals("the end", WebClient.next(stream, "event:"));
    }
  }

  @Test
  void otherSitesAndHostsAreRefused() throws Exception {
    WebClient alice = site.alice();
    String preview = "/api/v1/actions/stop/preview";
    String body = "{\"resource\":\"web\"}";
    assertEquals(200, alice.with("Origin", site.console.url()).post(preview, body).status());
    assertEquals(403, alice.with("X-CSRF-Token", "other").post(preview, body).status());
    assertEquals(403, alice.with("Origin", "http://127.0.0.1:1").post(preview, body).status());
    assertEquals(403, alice.with("Sec-Fetch-Site", "same-site").get(NODES).status());
    assertEquals(
        200,
        alice
            .with("Sec-Fetch-Site", "cross-site")
            .with("Sec-Fetch-Dest", "document")
            .get(NODES)
            .status());
    assertEquals(421, alice.with("Host", "example.org").get(NODES).status());
    assertEquals(200, alice.with("Host", "localhost:8000").get(NODES).status());
    assertEquals(405, alice.get("/api/v1/actions/stop").status());
    assertEquals(404, alice.get("/static/..%2FConsole.class").status());
  }

  @Test
  void aRestrictedUserSeesAndChangesOnlyHerOwn() throws Exception {
    WebClient alice = site.alice();
    assertTrue(alice.get("/api/v1/resources").body().contains("web"));
    for (Route route : site.console.routes()) {
      if (route.method().equals("GET") && route.kind() == Route.Kind.QUESTION) {
        WebClient.Answer answer =
            alice.get(route.pattern().replace("{number}", "1").replaceAll("\\{.*}", "web"));
        assertNotEquals(500, answer.status(), route.pattern());
        assertFalse(answer.body().contains("payroll"), route.pattern());
        assertFalse(answer.body().contains(AclNode.SECRET), route.pattern());
      }
    }
    // The controller does not run, so root would get the journal from its files.
    for (String question :
        List.of("history", "timeline", "incidents", "past/status", "past/resources/web/why")) {
      assertEquals(403, alice.get("/api/v1/" + question).status());
    }
    assertEquals(403, alice.get("/metrics").status());
    assertEquals(404, alice.act("stop", "{'resource':'payroll'}").status());
    assertEquals(403, alice.act("set-options", "{'option':{'enable-acl':'false'}}").status());
    assertEquals(200, alice.act("stop", "{'resource':'web'}").status());
    assertTrue(Xml.write(site.node.ask("<history/>")).contains("alice"));
  }

  @ParameterizedTest
  @CsvSource({"read, false", "deny, true"})
  void pagesAreMarkedIfAListHidesAnything(String right, boolean marked) throws Exception {
    site.node.ask(
        """
        <change><modify section="acls" create="true"><acl_role id="own">
          <acl_permission id="all" kind="read" xpath="/cib"/>
          <acl_permission id="one" kind="RIGHT" reference="here"/>
        </acl_role></modify></change>
        """
            .replace("RIGHT", right));
    String page = site.alice().get("/").body();
    assertTrue(page.contains("payroll"), page);
    assertEquals(marked, page.contains("you see a part of the cluster"));
  }

  /** The daemons' own gate decides, so it must receive the user. */
  @Test
  void otherDaemonsReceiveRequestsAsThoseOfTheUser() throws Exception {
    ServerOptions fencer = ServerOptions.of(folder.resolve("run/fencer.sock"), "fencer", "test");
    try (IpcServer _ =
        IpcServer.open(
            fencer,
            request ->
                request.fail(
                    new IpcError("permission-denied", request.peer().credentials().user(), "")))) {
      WebClient.Answer answer = site.alice().get("/api/v1/fence-history");
      assertEquals(403, answer.status());
      assertEquals("alice", answer.json().get("problem").getAsString());
    }
  }

  @Test
  void aHiddenChangeIsNoEvent() throws Exception {
    try (Socket own = site.program().open("GET", EVENTS, "");
        Socket hers = site.alice().open("GET", EVENTS, "")) {
      assertEquals("change", WebClient.next(own, "event:"));
      assertEquals("change", WebClient.next(hers, "event:"));
      site.touch("payroll");
      assertEquals("change", nextBesidesBeats(own));
      assertEquals("alive", WebClient.next(hers, "event:"));
      site.touch("web");
      assertEquals("change", nextBesidesBeats(hers));
    }
  }

  @Test
  void tokensAreStoredAsHashesAndCanBeRestrictedAndDeleted() throws Exception {
    String key = site.control().createToken("scraper", "1", true);
    WebClient scraper = site.stranger.with("Authorization", "Bearer " + key);
    assertFalse(Files.readString(folder.resolve("state/console-tokens.xml")).contains(key));
    assertTrue(site.control().tokens().getFirst().readOnly());
    assertTrue(scraper.get("/metrics").body().contains("ha_cluster_scrape_success"));
    assertEquals(403, scraper.act("stop", "{'resource':'web'}").status());
    String guess = "{\"resource\":\"web\",\"parameter\":{\"password\":\"guess\"},\"force\":true}";
    assertEquals(403, scraper.post("/api/v1/actions/update-resource/preview", guess).status());
    JsonElement open = basis(scraper);
    WebClient writer =
        site.stranger.with(
            "Authorization", "Bearer " + site.control().createToken("ci", "1", false));
    assertNotEquals(basis(writer), open);
    String order = "{\"resource\":\"web\",\"basis\":" + open + "}";
    assertEquals(200, writer.post("/api/v1/actions/stop", order).status());
    assertEquals(409, writer.post("/api/v1/actions/start", order).status());
    assertEquals(200, writer.act("update-resource", "{'resource':'web'}").status());
    site.control().deleteToken("scraper");
    assertEquals(401, scraper.get("/metrics").status());
  }

  @Test
  void streamsAreLimitedPerUser() throws Exception {
    WebClient alice = site.alice();
    List<Socket> streams = new ArrayList<>();
    for (int count = 0; count < ConsoleLimits.MAX_STREAMS_PER_USER; count++) {
      streams.add(alice.open("GET", EVENTS, ""));
      assertEquals("change", WebClient.next(streams.getLast(), "event:"));
    }
    assertEquals(429, alice.get(EVENTS).status());
    streams.add(site.program().open("GET", EVENTS, ""));
    assertEquals("change", WebClient.next(streams.getLast(), "event:"));
    for (Socket stream : streams) {
      stream.close();
    }
  }

  @Test
  void anotherAddressNeedsTls() {
    Settings open = ConsoleNode.settings(site.node.file(), Optional.empty(), "0.0.0.0:0");
    assertTrue(
        assertThrows(AdminException.class, () -> Console.start(open))
            .remedy()
            .contains("systole console certificate"));
  }

  @Test
  void aClientAcceptsTheCertificateThatTheCommandMakes() throws Exception {
    new ServerCertificate(folder).make(List.of("localhost", "n1"), false);
    site.console.close();
    Settings settings =
        new Settings(
            site.node.file(),
            Optional.empty(),
            HostAndPort.fromString("127.0.0.1:0"),
            ImmutableList.of(),
            Optional.of(folder));
    try (Console console = Console.start(settings)) {
      WebClient client = WebClient.of(console.url()).with("Host", "N1");
      String link = URI.create(site.control().link()).getPath();
      SSLSocket socket =
          (SSLSocket)
              trusting()
                  .getSocketFactory()
                  .createSocket(client.connect(), "localhost", client.port(), true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      assertTrue(
          WebClient.read(client.send(socket, "GET", link, ""))
              .header("Set-Cookie")
              .matches("__Host-.*; Secure"));
    }
  }

  private SSLContext trusting() throws Exception {
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(folder.resolve("console.crt"))) {
      trusted.setCertificateEntry(
          "console", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static String nextBesidesBeats(Socket stream) throws IOException {
    String event = "alive";
    for (int beats = 0; beats < 10 && event.equals("alive"); beats++) {
      event = WebClient.next(stream, "event:");
    }
    return event;
  }

  private static JsonElement basis(WebClient client) throws Exception {
    return JsonParser.parseString(
            client.post("/api/v1/actions/stop/preview", "{\"resource\":\"web\"}").body())
        .getAsJsonObject()
        .getAsJsonObject("preview")
        .get("basis");
  }
}

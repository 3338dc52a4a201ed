package io.systole.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.systole.console.Console;
import io.systole.console.Settings;
import io.systole.console.access.Logins;
import io.systole.posix.PrivateFiles;
import io.systole.tools.ExitCode;
import io.systole.tools.Invocation;
import io.systole.tools.LoneNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A CIB manager and its console. The account alice sees and changes only the resource web. */
final class ConsoleNode implements AutoCloseable {

  static final String SECRET = "open-sesame-4711";
  static final String PASSWORD = "a-long-password";

  /** With few iterations, since a real hash takes seconds in a test. */
  static final String ACCOUNT = "alice:1000:AAAA:6sXzYbaGPbj6N+9PDLK1KgiWbrfAjbL5QthN/rGHnoo=";

  private static final String CONFIGURATION =
      """
      <change><replace section="configuration"><configuration>
        <crm_config><cluster_property_set id="o">
          <nvpair id="o1" name="enable-acl" value="true"/>
          <nvpair id="o2" name="stonith-enabled" value="false"/>
        </cluster_property_set></crm_config>
        <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
        <resources>
          <primitive id="web" class="ocf" provider="test" type="Dummy">
            <instance_attributes id="w"><nvpair id="w1" name="password" value="SECRET"/></instance_attributes>
          </primitive>
          <primitive id="payroll" class="ocf" provider="test" type="Dummy"/>
        </resources>
        <constraints><rsc_location id="here" rsc="web" node="n1" score="5"/></constraints>
        <alerts><alert id="mail" path="/bin/true">
          <instance_attributes id="m"><nvpair id="m1" name="token" value="SECRET"/></instance_attributes>
        </alert></alerts>
        <acls>
          <acl_role id="own"><acl_permission id="p" kind="write" reference="web"/></acl_role>
          <acl_target id="alice"><role id="own"/></acl_target>
        </acls>
      </configuration></replace></change>
      """;

  final LoneNode node;
  final Console console;
  final Path accounts;
  final Client stranger;

  ConsoleNode(Path folder) throws Exception {
    accounts = folder.resolve("accounts");
    PrivateFiles.write(accounts, ACCOUNT + "\n");
    node =
        LoneNode.start(
            folder, "<remote address='127.0.0.1' accounts='accounts' anonymous='true'/>");
    node.ask(CONFIGURATION.replace("SECRET", SECRET));
    console = Console.start(settings(node.file(), Optional.empty(), "127.0.0.1:0"));
    stranger = Client.of(console.url());
  }

  static Settings settings(Path configuration, Optional<Path> file, String listen) {
    return new Settings(
        configuration, file, HostAndPort.fromString(listen), ImmutableList.of(), Optional.empty());
  }

  String systole(String... words) {
    Invocation.Answer answer = node.systole(words);
    assertEquals(ExitCode.OK, answer.code(), answer.text());
    return answer.text().strip();
  }

  /** A program with all rights. */
  Client program() {
    return stranger.with(
        "Authorization", "Bearer " + systole("console", "token", "create", "test"));
  }

  /** The browser of alice, with the CSRF token of her session. */
  Client alice() throws IOException {
    Client browser = stranger.after(stranger.post("/login", "user=alice&password=" + PASSWORD));
    String cookie = browser.headers().getOrDefault("Cookie", "");
    return browser.with("X-CSRF-Token", Logins.csrf(cookie.substring(cookie.indexOf('=') + 1)));
  }

  /** Previews an action, and applies it. */
  static Client.Answer act(Client client, String action, String fields) throws IOException {
    Client.Answer preview =
        client.post("/api/v1/actions/" + action + "/preview", fields.replace('\'', '"'));
    assertFalse(preview.body().contains(SECRET), preview.body());
    if (preview.status() != 200) {
      return preview;
    }
    JsonObject body = JsonParser.parseString(fields).getAsJsonObject();
    body.add("basis", preview.json().getAsJsonObject("preview").get("basis"));
    return client.post("/api/v1/actions/" + action, body.toString());
  }

  @Override
  public void close() {
    console.close();
    node.close();
  }
}

package io.systole.console;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.systole.console.access.LoginTokenClient;
import io.systole.console.access.Logins;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.testing.AclNode;
import io.systole.testing.LoneNode;
import io.systole.testing.WebClient;
import io.systole.xml.Xml;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A {@link AclNode} and its console. */
final class ConsoleNode implements AutoCloseable {

  final LoneNode node;
  final Console console;
  final Path accounts;
  final WebClient stranger;

  /** The time that passes whenever a page looks at the clock. With none, load changes no page. */
  volatile Duration tick = Duration.ZERO;

  ConsoleNode(Path folder) throws Exception {
    accounts = folder.resolve("accounts");
    node = AclNode.start(folder);
    AtomicLong nanos = new AtomicLong();
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos.addAndGet(tick.toNanos());
          }
        };
    console = Console.start(settings(node.file(), Optional.empty(), "127.0.0.1:0"), ticker);
    stranger = WebClient.of(console.url());
  }

  static Settings settings(Path configuration, Optional<Path> file, String listen) {
    return new Settings(
        configuration, file, HostAndPort.fromString(listen), ImmutableList.of(), Optional.empty());
  }

  LoginTokenClient control() throws ConfigurationException {
    return new LoginTokenClient(NodeConfiguration.read(node.file()), Optional.empty());
  }

  String cib() throws Exception {
    return Xml.write(node.ask("<query/>"));
  }

  /** Changes a resource as root. */
  void touch(String id) throws Exception {
    node.ask(
        "<change><modify section='resources'><primitive id='"
            + id
            + "' description='new'/></modify></change>");
  }

  /** A program with all rights. */
  WebClient program() throws Exception {
    return stranger.with("Authorization", "Bearer " + control().createToken("test", "1", false));
  }

  /** A program that may only read. */
  WebClient reader() throws Exception {
    return stranger.with("Authorization", "Bearer " + control().createToken("reader", "1", true));
  }

  /** A browser with all rights and a session of its own. */
  WebClient root() throws Exception {
    return stranger.after(
        stranger.get(URI.create(console.link(System.getProperty("user.name"))).getPath()));
  }

  /** The browser of alice, with the CSRF token of her session. */
  WebClient alice() throws IOException {
    WebClient browser =
        stranger.after(stranger.post("/login", "user=alice&password=" + AclNode.PASSWORD));
    String cookie = browser.headers().getOrDefault("Cookie", "");
    return browser.with("X-CSRF-Token", Logins.csrf(cookie.substring(cookie.indexOf('=') + 1)));
  }

  @Override
  public void close() {
    console.close();
    node.close();
  }
}

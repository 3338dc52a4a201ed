package io.systole.daemons.remote;

import com.google.common.primitives.Ints;
import io.systole.cib.options.ClusterOption;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.MessageGrammar;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.MessageCheck;
import io.systole.node.access.LoginThrottle;
import io.systole.node.access.RemoteAccounts;
import io.systole.node.access.RemoteTls;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Listens for tools on the ports that the CIB names: {@code remote-clear-port} in clear text, for
 * this machine only, and {@code remote-tls-port} by TLS. A node listens only if its own
 * configuration file has a {@code <remote>} element. Only the role's event loop may use this.
 */
public final class RemoteCibPorts implements AutoCloseable {

  private static final int BACKLOG = 64;

  /** The pause before a port that could not be opened is tried again. */
  private static final Duration RETRY = Duration.ofSeconds(10);

  private static final int MAX_PORT = 65_535;

  private final RoleContext context;
  private final Manager manager;
  private final MessageCheck words;
  private final OlderCibVersionEmulator versions = new OlderCibVersionEmulator();
  private final Optional<RemoteLogin> login;
  private final Port clear = new Port(ClusterOption.REMOTE_CLEAR_PORT);
  private final Port tls = new Port(ClusterOption.REMOTE_TLS_PORT);

  /** A port that the CIB may name: its configured value and its listener. */
  private static final class Port {

    private final String attribute;
    private String asked = "";
    private Optional<RemoteListener> listener = Optional.empty();
    private Optional<EventLoop.Timer> retry = Optional.empty();
    private String failure = "";

    Port(ClusterOption option) {
      this.attribute = option.word();
    }

    boolean changes(Element cib) {
      String now = cib.attribute(attribute, "");
      boolean other = !now.equals(asked);
      asked = now;
      return other;
    }

    void close() {
      retry.ifPresent(EventLoop.Timer::cancel);
      retry = Optional.empty();
      failure = "";
      listener.ifPresent(RemoteListener::close);
      listener = Optional.empty();
    }
  }

  @FunctionalInterface
  private interface Opener {
    ServerSocket open(NodeConfiguration.Remote remote, int port) throws IOException;
  }

  /** Passes requests and disconnects of remote tools to the CIB manager. Must be thread-safe. */
  public interface Manager {

    void requested(IpcRequest request);

    void closed(ConnectedClient peer);
  }

  /**
   * @param manager receives only the requests that pass the check against its message schema
   */
  public RemoteCibPorts(RoleContext context, Manager manager) {
    this.context = context;
    this.manager = manager;
    this.words = MessageGrammar.of(context);
    this.login =
        context
            .configuration()
            .remote()
            .map(remote ->
                new RemoteLogin(
                    new RemoteAccounts(remote.accounts()),
                    new LoginThrottle(System::nanoTime),
                    RemoteLogin.LIMIT,
                    context.log()));
    if (context.configuration().remote().filter(remote -> remote.anonymous()).isPresent()) {
      RemoteTls.allowAnonymous();
    }
  }

  /** Opens the ports that this CIB names, and closes the ports that it no longer names. */
  public void follow(Element cib) {
    follow(clear, cib, RemoteCibPorts::clear);
    follow(tls, cib, RemoteTls::listen);
  }

  @Override
  public void close() {
    clear.close();
    tls.close();
    login.ifPresent(RemoteLogin::close);
  }

  private void follow(Port port, Element cib, Opener opener) {
    if (!port.changes(cib)) {
      return;
    }
    port.close();
    open(port, opener);
  }

  private void open(Port port, Opener opener) {
    Integer number = Ints.tryParse(port.asked);
    if (port.asked.isEmpty() || (number != null && number == 0)) {
      return;
    }
    if (number == null || number < 1 || number > MAX_PORT) {
      warn(port, "it is no port; set it to a number from 1 to " + MAX_PORT + ", or remove it");
      return;
    }
    Optional<NodeConfiguration.Remote> remote = context.configuration().remote();
    if (remote.isEmpty() || login.isEmpty()) {
      warn(port, "the configuration of this node has no <remote>, so nothing listens there");
      return;
    }
    try {
      ServerSocket server = opener.open(remote.get(), number);
      warnOfAccounts(remote.get().accounts());
      port.listener =
          Optional.of(
              RemoteListener.start(
                  server,
                  new RemoteSession.Shared(
                      login.get(), this::judged, manager::closed, versions, context.log())));
      context.log().info(port.attribute + ": listens at " + server.getLocalSocketAddress());
    } catch (IOException e) {
      if (!e.toString().equals(port.failure)) {
        warn(port, "can't listen there: " + e + "; choose another, or see <remote> of this node");
      }
      port.failure = e.toString();
      port.retry =
          Optional.of(context.loop().after(RETRY, "remote access", () -> open(port, opener)));
    }
  }

  /** Warns if others can access the accounts file. Logins are refused until that is fixed. */
  private void warnOfAccounts(Path accounts) throws IOException {
    if (Files.exists(accounts)) {
      PrivateFiles.exposure(accounts)
          .ifPresent(how -> context.log().warning("nobody may log in from other machines: " + how));
    }
  }

  private void judged(IpcRequest request) {
    words
        .ofClient(Element.of("request", "id", "1").plus(request.body()))
        .ifPresentOrElse(request::fail, () -> manager.requested(request));
  }

  private void warn(Port port, String why) {
    context.log().warning(port.attribute + " of the CIB is '" + port.asked + "': " + why);
  }

  private static ServerSocket clear(NodeConfiguration.Remote remote, int port) throws IOException {
    return new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
  }
}

package io.systole.console;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.console.access.LocalUsers;
import io.systole.console.access.LoginTokenSocket;
import io.systole.console.access.Logins;
import io.systole.console.access.Tokens;
import io.systole.console.api.Api;
import io.systole.console.api.MetricsRoute;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpListener;
import io.systole.console.http.HttpRefusal;
import io.systole.console.http.IncomingRequest;
import io.systole.console.http.Response;
import io.systole.console.pages.PageRoutes;
import io.systole.console.web.ConsoleContext;
import io.systole.console.web.Dispatcher;
import io.systole.console.web.DisplayedCluster;
import io.systole.console.web.LoginRoutes;
import io.systole.console.web.PendingEdits;
import io.systole.console.web.Route;
import io.systole.console.web.StaticFiles;
import io.systole.ipc.AccessPolicy;
import io.systole.ipc.IpcServer;
import io.systole.node.access.RemoteAccounts;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** A running web console. */
public final class Console implements AutoCloseable {

  /** After this time without a request, memory is returned to the system. */
  private static final Duration QUIET = Duration.ofSeconds(10);

  private final HttpListener listener;
  private final ConsoleContext site;
  private final Optional<IpcServer> control;
  private final MetricsRoute metrics = new MetricsRoute();
  private final ImmutableList<Route> routes;
  private final AtomicBoolean used = new AtomicBoolean(true);
  private final CountDownLatch closed = new CountDownLatch(1);

  private Console(HttpListener listener, ConsoleContext site, Optional<IpcServer> control) {
    this.listener = listener;
    this.site = site;
    this.control = control;
    routes =
        ImmutableList.<Route>builder()
            .add(StaticFiles.route(), metrics.route())
            .addAll(Api.routes())
            .addAll(LoginRoutes.routes())
            .addAll(PageRoutes.routes())
            .build();
    Dispatcher dispatcher = new Dispatcher(site, routes, Console::failure);
    listener.serve(incoming -> {
      used.set(true);
      return dispatcher.answer(incoming);
    });
  }

  public static Console start(Settings settings) throws AdminException {
    return start(settings, Ticker.systemTicker());
  }

  static Console start(Settings settings, Ticker ticker) throws AdminException {
    return settings.file().isPresent()
        ? ofFile(settings, settings.file().get(), ticker)
        : ofNode(settings, ticker);
  }

  public String url() {
    return site.address().url();
  }

  /** Makes a login link for a user of this machine. */
  public String link(String user) throws AdminException {
    return site.address().link(site.logins().link(user));
  }

  /** Waits until any user has logged in. Returns false on a timeout. */
  public boolean awaitLogin(Duration longest) {
    return site.logins().awaitFirst(longest);
  }

  public ImmutableList<Route> routes() {
    return routes;
  }

  /**
   * Blocks until the console is closed. Meanwhile it ends the logins of removed accounts, and
   * shrinks the heap after each busy period.
   */
  public void awaitEnd() {
    boolean grown = false;
    while (!Uninterruptibles.awaitUninterruptibly(closed, QUIET)) {
      site.logins().sweep();
      site.collected().sweep();
      boolean busy = used.getAndSet(false);
      if (grown && !busy) {
        site.cluster().forgetViews();
        // Return memory to the system. The serial collector does so only in a full collection.
        System.gc();
      }
      grown = busy;
    }
  }

  @Override
  public void close() {
    control.ifPresent(IpcServer::close);
    site.cluster().close();
    listener.close();
    metrics.close();
    closed.countDown();
  }

  private static Console ofFile(Settings settings, Path file, Ticker ticker) throws AdminException {
    DisplayedCluster saved = DisplayedCluster.ofFile(file, settings.configuration());
    ConsolePort port = ConsolePort.open(settings);
    Logins logins =
        new Logins(
            LocalUsers.of(AccessPolicy.ownerAndRoot()),
            Optional.empty(),
            Optional.empty(),
            System::nanoTime);
    return new Console(port.listener(), site(port, saved, logins, ticker), Optional.empty());
  }

  private static Console ofNode(Settings settings, Ticker ticker) throws AdminException {
    NodeConfiguration node;
    try (Session own =
        new Session(settings.configuration(), new Caller("console", _ -> "", false, _ -> {}))) {
      node = own.configuration();
    }
    Tokens tokens = new Tokens(node.state().resolve("console-tokens.xml"));
    Logins logins =
        new Logins(
            LocalUsers.of(new AccessPolicy(AccessPolicy.ownerAndRoot().owner(), node.group())),
            node.remote().map(remote -> new RemoteAccounts(remote.accounts())),
            Optional.of(tokens),
            System::nanoTime);
    logins.sweep();
    ConsolePort port = ConsolePort.open(settings);
    try {
      IpcServer control = LoginTokenSocket.open(node, logins, tokens, port.address()::link);
      return new Console(
          port.listener(),
          site(port, DisplayedCluster.of(node), logins, ticker),
          Optional.of(control));
    } catch (AdminException e) {
      port.listener().close();
      throw e;
    }
  }

  private static ConsoleContext site(
      ConsolePort port, DisplayedCluster cluster, Logins logins, Ticker ticker) {
    return new ConsoleContext(
        port.address(),
        cluster,
        logins,
        new Semaphore(ConsoleLimits.MAX_REHEARSALS),
        new PendingEdits(logins),
        ticker);
  }

  private static Response failure(IncomingRequest incoming, AdminException failure) {
    int status = HttpRefusal.status(failure);
    if (incoming.path().startsWith("/api/") || incoming.path().equals(MetricsRoute.PATH)) {
      return Api.failure(status, failure);
    }
    return status == 401
            && incoming.method().equals("GET")
            && !incoming.path().startsWith(LoginRoutes.LOGIN)
        ? LoginRoutes.toForm(incoming)
        : PageRoutes.failure(status, failure);
  }
}

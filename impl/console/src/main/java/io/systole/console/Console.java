package io.systole.console;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.Session;
import io.systole.console.access.Logins;
import io.systole.console.http.HttpListener;
import io.systole.console.http.Incoming;
import io.systole.console.http.Limits;
import io.systole.console.http.Refusal;
import io.systole.console.http.Response;
import io.systole.console.pages.Pages;
import io.systole.console.web.Address;
import io.systole.console.web.ChangeEvents;
import io.systole.console.web.Cluster;
import io.systole.console.web.Dispatcher;
import io.systole.console.web.LoginRoutes;
import io.systole.console.web.Route;
import io.systole.console.web.Site;
import io.systole.console.web.StaticFiles;
import io.systole.ipc.Access;
import io.systole.node.access.RemoteAccounts;
import io.systole.node.config.NodeConfiguration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** A console that runs. */
public final class Console implements AutoCloseable {

  private final HttpListener listener;
  private final Site site;

  private Console(HttpListener listener, Site site) {
    this.listener = listener;
    this.site = site;
  }

  public static Console start(Settings settings) throws AdminException {
    Optional<NodeConfiguration> node = Optional.empty();
    try (Session own =
        new Session(settings.configuration(), new Caller("console", _ -> "", false, _ -> {}))) {
      if (settings.file().isEmpty()) {
        node = Optional.of(own.configuration());
      }
    }
    InetSocketAddress place =
        new InetSocketAddress(settings.listen().getHost(), settings.listen().getPort());
    if (place.isUnresolved() || !place.getAddress().isLoopbackAddress()) {
      throw AdminException.usage("any other address than loopback needs TLS", "");
    }
    HttpListener listener;
    try {
      listener = new HttpListener(place, Optional.empty(), Limits.PATIENCE);
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.UNAVAILABLE, "cannot listen: " + e.getMessage(), "");
    }
    Site site =
        new Site(
            new Address(
                false,
                ImmutableList.of(settings.listen().getHost(), "localhost"),
                listener.port(),
                true),
            node.map(Cluster::of)
                .orElseGet(
                    () -> Cluster.ofFile(settings.file().orElseThrow(), settings.configuration())),
            new Logins(
                new Access(System.getProperty("user.name"), node.flatMap(NodeConfiguration::group)),
                node.flatMap(NodeConfiguration::remote)
                    .map(remote -> new RemoteAccounts(remote.accounts())),
                Optional.empty(),
                System::nanoTime),
            new Semaphore(Limits.MAX_REHEARSALS));
    listener.serve(new Dispatcher(site, routes(), Console::failure)::answer);
    return new Console(listener, site);
  }

  public String url() {
    return site.address().url();
  }

  /** A link that logs a user of this machine in. */
  public String link(String user) throws AdminException {
    return site.address().link(site.logins().link(user));
  }

  @Override
  public void close() {
    site.cluster().close();
    listener.close();
  }

  private static ImmutableList<Route> routes() {
    return ImmutableList.<Route>builder()
        .add(StaticFiles.route())
        .add(Route.get("/api/v1/events", ChangeEvents::of).as(Route.Kind.LONG))
        .addAll(LoginRoutes.routes())
        .addAll(Pages.routes())
        .build();
  }

  private static Response failure(Incoming incoming, AdminException failure) {
    int status = Refusal.status(failure);
    return status == 401
            && incoming.method().equals("GET")
            && !incoming.path().startsWith(LoginRoutes.LOGIN)
            && !incoming.path().startsWith("/api/")
        ? LoginRoutes.toForm(incoming)
        : Pages.failure(status, failure);
  }
}

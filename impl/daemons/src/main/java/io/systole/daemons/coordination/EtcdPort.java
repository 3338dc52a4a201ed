package io.systole.daemons.coordination;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import io.systole.coordination.StoreCalls;
import io.systole.coordination.etcd.EtcdApi;
import io.systole.coordination.etcd.EtcdServer;
import io.systole.coordination.etcd.Logins;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.access.RemoteAccounts;
import io.systole.node.access.RemoteTls;
import io.systole.node.config.CoordinationSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;

/** Opens the etcd interface as it is configured, and again if that fails. */
final class EtcdPort {
  private final RoleContext context;
  private final CoordinationSettings settings;
  private final StoreCalls calls;
  private Optional<EtcdServer> server = Optional.empty();

  EtcdPort(RoleContext context, CoordinationSettings settings, StoreCalls calls) {
    this.context = context;
    this.settings = settings;
    this.calls = calls;
  }

  void open() {
    try {
      InetAddress address = InetAddress.getByName(settings.address());
      check(address);
      Optional<SSLContext> tls =
          settings.certificates().isEmpty()
              ? Optional.empty()
              : Optional.of(RemoteTls.context(settings.certificates().get()));
      EtcdApi.Site site = new EtcdApi.Site(() -> urls(address), settings.maxBytes());
      EtcdApi api = new EtcdApi(calls, task -> context.loop().handle("call", task), site, logins());
      server =
          Optional.of(EtcdServer.listen(new InetSocketAddress(address, settings.port()), api, tls));
    } catch (IOException | GeneralSecurityException e) {
      context.log().severe("the etcd interface stays closed: " + e.getMessage());
      var _ = context.loop().after(StoreGroup.RETRY, "etcd interface", this::open);
    }
  }

  void close() {
    server.ifPresent(EtcdServer::close);
  }

  private void check(InetAddress address) throws IOException {
    if (!address.isLoopbackAddress() && (settings.certificates().isEmpty() || !hasLogins())) {
      throw new IOException(
          "an address other than loopback needs certificate, key and ca in <coordination>,"
              + " and accounts or a <user login=\"certificate\">");
    }
    if (hasUser(false) && settings.accounts().isEmpty()) {
      throw new IOException("a <user> needs accounts in <coordination>, or login=\"certificate\"");
    }
    if (hasUser(true) && settings.certificates().isEmpty()) {
      throw new IOException(
          "a <user login=\"certificate\"> needs certificate, key and ca in <coordination>");
    }
  }

  private boolean hasUser(boolean byCertificate) {
    return settings.users().values().stream()
        .anyMatch(user -> user.byCertificate() == byCertificate);
  }

  private boolean hasLogins() {
    return settings.accounts().isPresent() || hasUser(true);
  }

  /** A client on loopback has to stay with its own node. Others reach each node by its name. */
  private ImmutableMap<String, String> urls(InetAddress address) {
    if (address.isLoopbackAddress()) {
      return ImmutableMap.of(context.node().value(), url(settings.address()));
    }
    return Maps.toMap(
        context.configuration().engine().members().stream()
            .map(member -> member.node().value())
            .toList(),
        this::url);
  }

  private String url(String host) {
    return (settings.certificates().isEmpty() ? "http://" : "https://")
        + HostAndPort.fromParts(host, settings.port());
  }

  private Optional<Logins> logins() {
    Logins.Accounts accounts =
        new AccountsFile(settings.accounts().map(RemoteAccounts::new), context.log());
    ImmutableMap<String, Logins.User> users =
        ImmutableMap.copyOf(
            Maps.transformValues(
                settings.users(),
                user -> new Logins.User(user.prefix(), user.byCertificate(), user.timedLeases())));
    return hasLogins()
        ? Optional.of(new Logins(users, accounts, InstantSource.system()))
        : Optional.empty();
  }

  private record AccountsFile(Optional<RemoteAccounts> file, Logger log)
      implements Logins.Accounts {
    @Override
    public boolean admits(String user, String password) {
      try {
        return file.isPresent() && file.get().admits(user, password);
      } catch (IOException e) {
        log.warning("a login is refused: " + e);
        return false;
      }
    }

    @Override
    public Optional<String> secret(String user) {
      try {
        return file.isPresent() ? file.get().secret(user) : Optional.empty();
      } catch (IOException e) {
        log.warning("a token is refused: " + e);
        return Optional.empty();
      }
    }
  }
}

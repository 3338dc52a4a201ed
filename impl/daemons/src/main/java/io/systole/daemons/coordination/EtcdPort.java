package io.systole.daemons.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.etcd.EtcdApi;
import io.systole.coordination.etcd.EtcdServer;
import io.systole.coordination.etcd.Logins;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.access.CertificateFile;
import io.systole.node.access.ReloadingSslContext;
import io.systole.node.access.RemoteAccounts;
import io.systole.node.config.CoordinationSettings;
import io.systole.xml.Element;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/** Opens the configured port of the etcd interface, and retries after a failure. */
final class EtcdPort {
  private final RoleContext context;
  private final CoordinationSettings settings;
  private final StoreApiForClient calls;
  private Optional<EtcdServer> server = Optional.empty();
  private Optional<ReloadingSslContext> tls = Optional.empty();
  private String whyClosed = "it was not opened yet";

  EtcdPort(RoleContext context, CoordinationSettings settings, StoreApiForClient calls) {
    this.context = context;
    this.settings = settings;
    this.calls = calls;
  }

  void open() {
    try {
      InetAddress address = InetAddress.getByName(settings.address());
      check(address);
      tls =
          settings.certificates().isEmpty()
              ? Optional.empty()
              : Optional.of(new ReloadingSslContext(settings.certificates().get()));
      EtcdApi.Site site = new EtcdApi.Site(() -> urls(address), settings.maxBytes());
      EtcdApi api = new EtcdApi(calls, task -> context.loop().handle("call", task), site, logins());
      server =
          Optional.of(
              EtcdServer.listen(
                  new InetSocketAddress(address, settings.port()), api, tls.map(one -> one)));
    } catch (IOException | GeneralSecurityException e) {
      whyClosed = e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
      context.log().severe("the etcd interface stays closed: " + whyClosed);
      var _ = context.loop().after(StoreReplicaShell.RETRY, "etcd interface", this::open);
    }
  }

  /** Adds the condition of the port and of its certificates to the store's status. */
  Element describe(Element store) {
    Element.Builder described = store.toBuilder();
    if (server.isEmpty()) {
      return described
          .attribute("closed-port", "the port " + settings.port() + " is closed: " + whyClosed)
          .build();
    }
    warnings().forEach(text -> described.child(Element.of("warning", "text", text)));
    return described.build();
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    tls.flatMap(ReloadingSslContext::fault).ifPresent(warnings::add);
    Instant now = Instant.ofEpochMilli(context.platform().nowMillis());
    for (CertificateFile file :
        settings
            .certificates()
            .map(all -> CertificateFile.of("store", all))
            .orElse(ImmutableList.of())) {
      try {
        file.warning(now)
            .ifPresent(text -> warnings.add("The port needs a renewal: " + text + "."));
      } catch (IOException e) {
        warnings.add("The end of " + file.file() + " is not known: " + e);
      }
    }
    return warnings;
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

  /** The URL of each node. On loopback only this node is listed, as no other is reachable. */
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

package io.systole.console;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.console.access.ServerCertificate;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpListener;
import io.systole.console.web.ConsoleAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** The open port of a console, with the address under which browsers reach it. */
record ConsolePort(HttpListener listener, ConsoleAddress address) {

  static ConsolePort open(Settings settings) throws AdminException {
    InetSocketAddress place =
        new InetSocketAddress(settings.listen().getHost(), settings.listen().getPort());
    if (place.isUnresolved()) {
      throw AdminException.usage("the name '" + place.getHostString() + "' has no address", "");
    }
    boolean loopback = place.getAddress().isLoopbackAddress();
    List<String> names = new ArrayList<>(settings.names());
    if (!place.getAddress().isAnyLocalAddress()) {
      names.add(settings.listen().getHost());
    }
    Optional<Supplier<SSLContext>> tls = Optional.empty();
    if (!loopback || settings.certificate().isPresent()) {
      ServerCertificate files =
          settings
              .certificate()
              .map(ServerCertificate::new)
              .orElse(ServerCertificate.beside(settings.configuration()));
      tls = Optional.of(files.context());
      names.addAll(files.names());
    }
    // Accept loopback names too, for ssh tunnels. No other web site can have such a name.
    names.addAll(List.of("localhost", "127.0.0.1", "::1"));
    try {
      HttpListener listener = new HttpListener(place, tls, ConsoleLimits.PATIENCE);
      return new ConsolePort(
          listener,
          new ConsoleAddress(
              tls.isPresent(),
              names.stream()
                  .map(ConsoleAddress::canonical)
                  .collect(ImmutableList.toImmutableList()),
              listener.port(),
              loopback));
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.UNAVAILABLE,
          "cannot listen at " + settings.listen() + ": " + e.getMessage(),
          "Name an address of this machine and a free port with --listen.");
    }
  }
}

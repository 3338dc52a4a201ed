package io.systole.cluster.corosync;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Uses the system's resolver, and caches each answer (one per cluster node) until the process ends.
 * So a node keeps its name and id while the name server is down.
 */
final class SystemHostResolver implements HostResolver {

  static final SystemHostResolver INSTANCE = new SystemHostResolver();

  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  private final Map<String, String> names = new ConcurrentHashMap<>();
  private final Map<String, String> addresses = new ConcurrentHashMap<>();

  private SystemHostResolver() {}

  @Override
  public String ownName() {
    try {
      return Files.readString(HOST_NAME).strip();
    } catch (IOException noProc) {
      return "";
    }
  }

  @Override
  public boolean isOwn(String address) {
    try {
      for (InetAddress found : resolved(address)) {
        if (NetworkInterface.getByInetAddress(found) != null) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("the addresses of this machine can't be listed", e);
    }
  }

  @Override
  public Optional<String> nameOf(String address) {
    return Optional.ofNullable(
        names.computeIfAbsent(
            address,
            _ -> {
              String name = InetAddresses.forString(address).getCanonicalHostName();
              return InetAddresses.isInetAddress(name) ? null : name;
            }));
  }

  @Override
  public Optional<String> addressOf(String name) {
    return Optional.ofNullable(
        addresses.computeIfAbsent(
            name,
            _ ->
                resolved(name).stream()
                    .filter(Inet4Address.class::isInstance)
                    .map(InetAddress::getHostAddress)
                    .findFirst()
                    .orElse(null)));
  }

  private static List<InetAddress> resolved(String name) {
    try {
      return List.of(InetAddress.getAllByName(name));
    } catch (UnknownHostException unknown) {
      return List.of();
    }
  }
}

package io.systole.console.web;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;

/**
 * The address at which browsers reach a console.
 *
 * @param names the accepted values of {@code Host}, without a port; links use the first
 * @param loopback whether only this machine can connect
 */
public record ConsoleAddress(boolean tls, ImmutableList<String> names, int port, boolean loopback) {

  public String url() {
    return url(names.getFirst());
  }

  /** The URL of the console on another host, assuming the same scheme and port. */
  public String url(String host) {
    return scheme() + HostAndPort.fromParts(host, port);
  }

  /** The URL that logs a user in without a password, by the secret {@code key}. */
  public String link(String key) {
    return url() + "/login/" + key;
  }

  /** The canonical spelling of a host name or address. */
  public static String canonical(String host) {
    return host.indexOf('%') < 0 && InetAddresses.isInetAddress(host)
        ? InetAddresses.toAddrString(InetAddresses.forString(host))
        : Ascii.toLowerCase(host);
  }

  /** Whether the origin is this console. HTTPS is always accepted, as a proxy may add TLS. */
  boolean isOrigin(String origin, String host) {
    return origin.equals(scheme() + host) || origin.equals("https://" + host);
  }

  private String scheme() {
    return tls ? "https://" : "http://";
  }

  /** The session cookie's name. It includes the port, since browsers share cookies among ports. */
  String cookie() {
    return (tls ? "__Host-" : "") + "systole-" + port;
  }

  /** Whether a Host header names this console. The port is ignored: a tunnel may change it. */
  boolean accepts(String host) {
    try {
      return names.contains(canonical(HostAndPort.fromString(host).getHost()));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}

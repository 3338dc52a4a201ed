package io.systole.console.web;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;

/**
 * Where browsers reach a console.
 *
 * @param names the values of {@code Host} that it accepts, without a port; links have the first
 * @param loopback whether only this machine can connect
 */
public record Address(boolean tls, ImmutableList<String> names, int port, boolean loopback) {

  public String url() {
    return url(names.getFirst());
  }

  /** The console of another machine that is set up as this one. */
  public String url(String host) {
    return scheme() + HostAndPort.fromParts(host, port);
  }

  /** The address that logs in with the key of a link. */
  public String link(String key) {
    return url() + "/login/" + key;
  }

  /** One spelling of a host name or address. */
  public static String canonical(String host) {
    return host.indexOf('%') < 0 && InetAddresses.isInetAddress(host)
        ? InetAddresses.toAddrString(InetAddresses.forString(host))
        : Ascii.toLowerCase(host);
  }

  /** A proxy may add TLS. */
  boolean isOrigin(String origin, String host) {
    return origin.equals(scheme() + host) || origin.equals("https://" + host);
  }

  private String scheme() {
    return tls ? "https://" : "http://";
  }

  /** Browsers send a cookie to all ports of a host, so each port has a name of its own. */
  String cookie() {
    return (tls ? "__Host-" : "") + "systole-" + port;
  }

  /** Any port passes, since a tunnel may have another. */
  boolean accepts(String host) {
    try {
      return names.contains(canonical(HostAndPort.fromString(host).getHost()));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}

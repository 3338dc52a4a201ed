package io.systole.console.http;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import java.net.InetAddress;
import java.util.Optional;

/**
 * An HTTP request as it was received.
 *
 * @param target the path and the query, not decoded
 * @param headers the values of the headers, by their names in lower case
 */
public record IncomingRequest(
    String method,
    String target,
    ImmutableMap<String, String> headers,
    String body,
    InetAddress from) {

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  public String path() {
    return target.contains("?") ? target.substring(0, target.indexOf('?')) : target;
  }

  public RequestFields query() throws AdminException {
    return target.contains("?")
        ? RequestFields.parse(target.substring(target.indexOf('?') + 1))
        : RequestFields.NONE;
  }

  public Optional<String> cookie(String name) {
    return Splitter.on(';')
        .trimResults()
        .splitToStream(header("cookie").orElse(""))
        .filter(pair -> pair.startsWith(name + "="))
        .map(pair -> pair.substring(name.length() + 1))
        .findFirst();
  }
}

package io.systole.console.http;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The named values of a query, a form or a JSON body. A name may occur several times. */
public record RequestFields(ImmutableListMultimap<String, String> values) {

  public static final RequestFields NONE = new RequestFields(ImmutableListMultimap.of());

  private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F]");

  /** Builds fields from alternating names and values. */
  public static RequestFields of(String... pairs) {
    ImmutableListMultimap.Builder<String, String> values = ImmutableListMultimap.builder();
    for (int at = 0; at < pairs.length; at += 2) {
      values.put(pairs[at], pairs[at + 1]);
    }
    return new RequestFields(values.build());
  }

  /** Reads {@code application/x-www-form-urlencoded}. */
  public static RequestFields parse(String encoded) throws AdminException {
    ImmutableListMultimap.Builder<String, String> values = ImmutableListMultimap.builder();
    for (String pair : Splitter.on('&').omitEmptyStrings().split(encoded)) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(pair);
      values.put(decode(parts.getFirst()), parts.size() == 2 ? decode(parts.getLast()) : "");
    }
    return bounded(values.build());
  }

  public static RequestFields bounded(ImmutableListMultimap<String, String> values)
      throws AdminException {
    if (values.size() > ConsoleLimits.MAX_FIELDS) {
      throw AdminException.usage(
          "the request has more than " + ConsoleLimits.MAX_FIELDS + " fields", "");
    }
    if (values.entries().stream()
        .anyMatch(one -> CONTROL.matcher(one.getKey() + one.getValue()).find())) {
      throw AdminException.usage("a field has a control character", "XML cannot hold it.");
    }
    return new RequestFields(values);
  }

  public static String decode(String text) throws AdminException {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw AdminException.usage("the request has a wrong %-escape", "Write % as %25.");
    }
  }

  /** Percent-encodes a text for a segment of a path, or for a part of a query. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns the last value that the client sent under a name, unless that value is empty. */
  public Optional<String> optional(String name) {
    return values.get(name).reverse().stream().findFirst().filter(value -> !value.isEmpty());
  }

  public String required(String name) throws AdminException {
    return optional(name)
        .orElseThrow(() -> AdminException.usage("the field '" + name + "' is missing", ""));
  }

  /** All non-empty values of a field. */
  public ImmutableList<String> all(String name) {
    return values.get(name).stream()
        .filter(value -> !value.isEmpty())
        .collect(ImmutableList.toImmutableList());
  }

  public boolean flag(String name) {
    return optional(name).filter(value -> value.equals("true") || value.equals("on")).isPresent();
  }

  /** Maps {@code NAME} to the value of each field {@code PREFIX.NAME}. Keeps empty values. */
  public ImmutableMap<String, String> pairs(String prefix) {
    ImmutableMap.Builder<String, String> pairs = ImmutableMap.builder();
    values.forEach((name, value) -> {
      if (name.startsWith(prefix + ".")) {
        pairs.put(name.substring(prefix.length() + 1), value);
      }
    });
    return pairs.buildKeepingLast();
  }

  public RequestFields plus(RequestFields others) {
    return new RequestFields(
        ImmutableListMultimap.<String, String>builder()
            .putAll(values)
            .putAll(others.values)
            .build());
  }

  public String encoded() {
    return values.entries().stream()
        .map(entry -> encode(entry.getKey()) + "=" + encode(entry.getValue()))
        .collect(Collectors.joining("&"));
  }
}

package io.systole.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A client of a console of this process. It writes HTTP itself, so that it can set any header. */
record Client(int port, ImmutableMap<String, String> headers) {

  record Answer(int status, String head, String body) {
    String header(String name) {
      Matcher line = Pattern.compile("(?im)^" + name + ": (.*)$").matcher(head);
      return line.find() ? line.group(1) : "";
    }

    JsonObject json() {
      return JsonParser.parseString(body).getAsJsonObject();
    }
  }

  static Client of(String url) {
    int port = URI.create(url).getPort();
    return new Client(port, ImmutableMap.of("Host", "127.0.0.1:" + port, "Connection", "close"));
  }

  Client with(String name, String value) {
    return new Client(
        port,
        ImmutableMap.<String, String>builder().putAll(headers).put(name, value).buildKeepingLast());
  }

  /** The client with the cookie that an answer has set. */
  Client after(Answer login) {
    assertEquals(303, login.status(), login.body());
    return with("Cookie", login.header("Set-Cookie").replaceFirst(";.*", ""));
  }

  Answer get(String target) throws IOException {
    return read(open("GET", target, ""));
  }

  Answer post(String target, String body) throws IOException {
    return read(open("POST", target, body));
  }

  Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(30_000);
    return socket;
  }

  Socket open(String method, String target, String body) throws IOException {
    return send(connect(), method, target, body);
  }

  Socket send(Socket socket, String method, String target, String body) throws IOException {
    StringBuilder text = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
    headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
    if (!headers.containsKey("Content-Length")) {
      text.append("Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length + "\r\n");
    }
    socket.getOutputStream().write((text + "\r\n" + body).getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  static Answer read(Socket socket) throws IOException {
    try (socket) {
      String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int end = all.indexOf("\r\n\r\n");
      return new Answer(
          Integer.parseInt(all.substring(9, 12)), all.substring(0, end), all.substring(end + 4));
    }
  }

  /** The next line of a stream that begins so, without that beginning. */
  static String next(Socket stream, String prefix) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = stream.getInputStream().read();
        next >= 0;
        next = stream.getInputStream().read()) {
      if (next != '\n') {
        line.append((char) next);
      } else if (line.toString().startsWith(prefix)) {
        return line.substring(prefix.length()).strip();
      } else {
        line.setLength(0);
      }
    }
    return "the end";
  }
}

package io.systole.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.systole.testing.roles.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A client of a console of this process. It writes HTTP itself, so that it can set any header. */
public record WebClient(int port, ImmutableMap<String, String> headers) {

  public record Answer(int status, String head, String body) {
    public String header(String name) {
      Matcher line = Pattern.compile("(?im)^" + name + ": (.*)$").matcher(head);
      return line.find() ? line.group(1) : "";
    }

    public JsonObject json() {
      return JsonParser.parseString(body).getAsJsonObject();
    }
  }

  public static WebClient of(String url) {
    int port = URI.create(url).getPort();
    return new WebClient(port, ImmutableMap.of("Host", "127.0.0.1:" + port, "Connection", "close"));
  }

  public WebClient with(String name, String value) {
    return new WebClient(
        port,
        ImmutableMap.<String, String>builder().putAll(headers).put(name, value).buildKeepingLast());
  }

  /** The client with the cookie that an answer has set. */
  public WebClient after(Answer login) {
    assertEquals(303, login.status(), login.body());
    return with("Cookie", login.header("Set-Cookie").replaceFirst(";.*", ""));
  }

  public Answer get(String target) throws IOException {
    return read(open("GET", target, ""));
  }

  public Answer post(String target, String body) throws IOException {
    return read(open("POST", target, body));
  }

  public Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) Timeouts.HANG.toMillis());
    return socket;
  }

  public Socket open(String method, String target, String body) throws IOException {
    return send(connect(), method, target, body);
  }

  public Socket send(Socket socket, String method, String target, String body) throws IOException {
    StringBuilder text = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
    headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
    if (!headers.containsKey("Content-Length")) {
      text.append("Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length + "\r\n");
    }
    socket.getOutputStream().write((text + "\r\n" + body).getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  public static Answer read(Socket socket) throws IOException {
    try (socket) {
      String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int end = all.indexOf("\r\n\r\n");
      return new Answer(
          Integer.parseInt(all.substring(9, 12)), all.substring(0, end), all.substring(end + 4));
    }
  }

  /** The next line of a stream that begins so, without that beginning. */
  public static String next(Socket stream, String prefix) throws IOException {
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

  /** Previews an action, and applies it. */
  public Answer act(String action, String fields) throws IOException {
    Answer preview = post("/api/v1/actions/" + action + "/preview", fields.replace('\'', '"'));
    assertFalse(preview.body().contains(AclNode.SECRET), preview.body());
    if (preview.status() != 200) {
      return preview;
    }
    JsonObject body = JsonParser.parseString(fields).getAsJsonObject();
    body.add("basis", preview.json().getAsJsonObject("preview").get("basis"));
    return post("/api/v1/actions/" + action, body.toString());
  }
}

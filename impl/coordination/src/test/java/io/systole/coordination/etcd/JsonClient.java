package io.systole.coordination.etcd;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;

/** A client of the JSON gateway. Bodies are written with ' for ". */
final class JsonClient implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final InetSocketAddress address;

  JsonClient(InetSocketAddress address) {
    this.address = address;
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return http.send(to(path).build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> post(String path, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = posting(path, body);
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** The lines of an answer, as they arrive. */
  Iterator<String> stream(String path, String body) throws IOException, InterruptedException {
    return http.send(posting(path, body).build(), HttpResponse.BodyHandlers.ofLines())
        .body()
        .iterator();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }

  private HttpRequest.Builder posting(String path, String body) {
    return to(path).POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
  }

  private HttpRequest.Builder to(String path) {
    String host = address.getAddress().getHostAddress();
    return HttpRequest.newBuilder(URI.create("http://" + host + ":" + address.getPort() + path))
        .timeout(EtcdNode.PATIENCE);
  }
}

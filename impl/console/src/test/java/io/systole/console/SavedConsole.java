package io.systole.console;

import io.systole.testing.WebClient;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A console on a saved CIB, with a browser that has logged in. */
final class SavedConsole implements AutoCloseable {
  final WebClient browser;
  private final Console console;

  SavedConsole(Path folder, Element cib) throws Exception {
    Path file = Files.writeString(folder.resolve("cib.xml"), Xml.write(cib));
    console =
        Console.start(
            ConsoleNode.settings(folder.resolve("none.xml"), Optional.of(file), "127.0.0.1:0"));
    WebClient stranger = WebClient.of(console.url());
    browser =
        stranger.after(
            stranger.get(URI.create(console.link(System.getProperty("user.name"))).getPath()));
  }

  /** The text of a page, after the tone of its first sentence. */
  String text(String path) throws IOException {
    return browser
        .get(path)
        .body()
        .replaceFirst("(?s).*?<main.*?tone-(\\w+)\">", "$1 ")
        .replaceAll("(\\s|<[^>]*>)++", " ");
  }

  @Override
  public void close() {
    console.close();
  }
}

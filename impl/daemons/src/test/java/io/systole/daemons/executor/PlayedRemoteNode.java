package io.systole.daemons.executor;

import com.google.common.collect.Iterables;
import io.systole.agents.AgentResult;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.daemons.runtime.ManualLoop;
import io.systole.remote.Handshake;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.MessageChannel;
import io.systole.remote.SharedKeyHandshake;
import io.systole.xml.Element;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A remote executor on loopback whose agents end when the test wants. It answers on the loop. */
final class PlayedRemoteNode implements AutoCloseable {

  private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  private final ManualLoop driver;
  private final List<MessageChannel> channels = new ArrayList<>();
  private final List<Element> requests = new ArrayList<>();
  private final AtomicInteger hangUps = new AtomicInteger();
  private volatile Handshake key;
  private String startState = "";
  private boolean silent;

  PlayedRemoteNode(ManualLoop driver, Handshake key) throws IOException {
    this.driver = driver;
    this.key = key;
    Thread.startVirtualThread(new FutureTask<>(this::listen));
  }

  /** Writes a key that only its owner and group can read. */
  static Handshake key(Path file, String text) throws IOException {
    Files.writeString(file, text);
    return SharedKeyHandshake.read(
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----")));
  }

  String port() {
    return Integer.toString(server.getLocalPort());
  }

  void use(Handshake other) {
    key = other;
  }

  void startIn(String state) {
    startState = state;
  }

  /** Closes the next connections before their handshakes. */
  void hangUp(int times) {
    hangUps.set(times);
  }

  void answer(boolean answers) {
    silent = !answers;
  }

  /** All connections that were made, the oldest first. */
  List<MessageChannel> channels() {
    return channels;
  }

  /** Waits for a request, and takes it from the list of those that have come. */
  Element take(String operation) throws InterruptedException {
    Predicate<Element> wanted =
        request -> request.attribute(LrmdProtocol.OPERATION, "").equals(operation);
    driver.until(() -> requests.stream().anyMatch(wanted));
    return requests.remove(Iterables.indexOf(requests, wanted::test));
  }

  /** Ends the next agent, and returns its order. */
  Element finish(OcfExitCode code) throws InterruptedException {
    Element order = take("lrmd_rsc_exec").at("lrmd_calldata", "lrmd_rsc").orElseThrow();
    Element result = RemoteAgentResults.write(AgentResult.notRun(OperationStatus.DONE, code, ""));
    channels
        .getLast()
        .send(
            "notify",
            "0",
            result.with(LrmdProtocol.TOKEN, order.attribute(LrmdProtocol.TOKEN, "")));
    return order;
  }

  @Override
  public void close() throws IOException {
    server.close();
    channels.forEach(channel -> channel.close("the test is over"));
  }

  /** Ends with an exception when the server is closed. */
  private boolean listen() throws IOException {
    while (true) {
      Socket socket = server.accept();
      if (hangUps.getAndDecrement() > 0) {
        socket.close();
      } else {
        Thread.startVirtualThread(new FutureTask<>(() -> serve(socket)));
      }
    }
  }

  private boolean serve(Socket socket) throws IOException {
    try (socket) {
      MessageChannel channel = MessageChannel.open(socket, key.accept(socket));
      driver.submit("connection", () -> channels.add(channel));
      channel.receive(request -> driver.submit("request", () -> received(channel, request)));
      return true;
    }
  }

  private void received(MessageChannel channel, Element request) {
    requests.add(request);
    if (!silent) {
      channel.send(
          "reply",
          request.attribute(LrmdProtocol.ID, ""),
          Element.of("lrmd_reply", "lrmd_rc", "0", LrmdProtocol.START_STATE, startState)
              .with(LrmdProtocol.WATCH, "true"));
    }
  }
}

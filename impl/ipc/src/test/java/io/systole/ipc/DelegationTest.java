package io.systole.ipc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client with all rights can have the rights of another user. */
class DelegationTest {

  @Test
  void theServerSeesTheOtherUserWithoutAGroup(@TempDir Path folder) throws Exception {
    try (EchoServer server = new EchoServer(folder, IpcLimits.DEFAULT);
        IpcClient client =
            IpcClient.connect(EchoServer.patient(server.socket).onBehalfOf("alice"))) {
      Element _ = client.request(Element.of("subscribe"));
      assertEquals(new Credentials("alice", ""), server.subscribed.take().credentials());
    }
  }

  @Test
  void aServerThatIgnoresTheUserIsRefused(@TempDir Path folder) throws Exception {
    Path socket = folder.resolve("old.sock");
    try (ServerSocketChannel old = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      old.bind(UnixDomainSocketAddress.of(socket));
      CompletableFuture<IpcException> refusal =
          CompletableFuture.supplyAsync(() ->
              assertThrows(
                  IpcException.class,
                  () -> IpcClient.connect(EchoServer.patient(socket).onBehalfOf("alice"))));
      try (SocketChannel client = old.accept()) {
        client.write(
            ByteBuffer.wrap(
                RawPeer.frame(Xml.write(IpcMessages.welcome("old", PayloadCodec.NONE)))));
        assertEquals("no-delegation", refusal.get(120, TimeUnit.SECONDS).error().code());
      }
    }
  }
}

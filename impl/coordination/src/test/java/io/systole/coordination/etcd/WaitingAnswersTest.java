package io.systole.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.systole.coordination.wire.EtcdWire.TxnResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Large answers that wait for the memory budget, without a socket or a clock. */
final class WaitingAnswersTest {
  private static final int ANSWERS = 30;
  private static final Duration NEVER = Duration.ofDays(1);

  private final ConnectionLimiter limiter =
      new ConnectionLimiter(new EtcdServerLimits(40, 8, 8 << 20, 256 << 10, NEVER, NEVER));

  @ParameterizedTest
  @CsvSource({"0, 500", "0, 3000", "0, 7000", "5000, 2000", "7000, 500"})
  void aSlowReaderReceivesAllBesideABusyClient(int busyKib, int answerKib) {
    Client busy = new Client();
    busy.usage.charge(busyKib << 10);
    busy.usage.await("the rest of its latest request");
    Client reader = new Client();
    for (int answer = 0; answer < ANSWERS; answer++) {
      reader.ask(answerKib);
      limiter.sweep();
    }
    assertEquals(ANSWERS, reader.readAll());
    assertEquals(0, limiter.usage().dropped());
  }

  @Test
  void aClosedConnectionLeavesItsRoomToTheOthers() {
    Client deaf = new Client();
    deaf.ask(5000);
    Client reader = new Client();
    reader.ask(2500);
    assertEquals(0, reader.readAll());
    deaf.usage.close();
    limiter.sweep();
    assertEquals(1, reader.readAll());
  }

  private final class Client implements ResponseWriter.Encoding {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ConnectionUsage usage = limiter.add(channel);
    private final Deque<Runnable> unread = new ArrayDeque<>();
    private int answers;

    Client() {
      usage.admit("root");
    }

    /** Makes a call whose answer cannot be split. */
    void ask(int kib) {
      TxnResponse.Builder answer = TxnResponse.newBuilder();
      ByteString value = ByteString.copyFrom(new byte[kib << 10]);
      answer.addResponsesBuilder().getResponseRangeBuilder().addKvsBuilder().setValue(value);
      new ResponseWriter(usage, Runnable::run, this).send(answer.build());
    }

    /** Reads until nothing more arrives, and returns the number of complete answers so far. */
    int readAll() {
      while (!unread.isEmpty()) {
        unread.removeFirst().run();
      }
      return answers;
    }

    @Override
    public byte[] encode(ResponsePart part) {
      return part.content().toByteArray();
    }

    @Override
    public ChannelFuture write(byte[] bytes, ResponsePart part) {
      ChannelPromise read = channel.newPromise();
      unread.add(() -> {
        answers += part.last() ? 1 : 0;
        var _ = read.setSuccess();
      });
      return read;
    }

    @Override
    public void end(CallStatus status) {
      throw new AssertionError("no call ends in this test");
    }
  }
}

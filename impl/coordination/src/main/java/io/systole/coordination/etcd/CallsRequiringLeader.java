package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.StoreServer;
import io.systole.coordination.store.StoreException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * While this replica does not serve, ends the calls that have the header {@code hasleader}, so that
 * their clients turn to another node. Only the server's thread may use this class.
 */
final class CallsRequiringLeader {
  /**
   * How long streaming calls stay open after the node has lost quorum. It is short, because other
   * nodes may go on, and watchers on this node would fall behind.
   */
  private static final Duration WITHOUT_QUORUM = Duration.ofSeconds(3);

  /**
   * How long streaming calls stay open while this replica has quorum but answers no requests. A
   * two-node cluster is in that state during a fencing. Watches should survive the fencing, because
   * Kubernetes reloads all keys whenever a watch ends.
   */
  private static final Duration WITH_QUORUM = Duration.ofSeconds(25);

  private final StoreServer server;
  private final Set<ResponseSender> streams = new LinkedHashSet<>();
  private Runnable stop = () -> {};
  private Duration checkedAt = Duration.ZERO;
  private Duration servedAt = Duration.ZERO;

  CallsRequiringLeader(StoreServer server) {
    this.server = server;
  }

  CallHandler guarded(EtcdMethod method, ResponseSender out, Supplier<CallHandler> start) {
    if (lacksQuorum(server.condition())) {
      out.end(CallStatus.NO_LEADER);
      return _ -> {};
    }
    CallHandler inner = start.get();
    if (method.shape() == EtcdMethod.Shape.PLAIN) {
      return inner;
    }
    if (streams.isEmpty()) {
      servedAt = server.now();
      stop = server.observe(this::check);
    }
    streams.add(out);
    return new CallHandler() {
      @Override
      public void request(Message request) throws StoreException {
        inner.request(request);
      }

      @Override
      public void lastRequest() {
        inner.lastRequest();
      }

      @Override
      public void cancel() {
        if (streams.remove(out) && streams.isEmpty()) {
          stop.run();
        }
        inner.cancel();
      }
    };
  }

  private void check() {
    Duration now = server.now();
    if (now.minus(checkedAt).compareTo(StoreServer.TICK) < 0) {
      return;
    }
    checkedAt = now;
    StoreHealth condition = server.condition();
    Duration patience = lacksQuorum(condition) ? WITHOUT_QUORUM : WITH_QUORUM;
    if (condition.serving()) {
      servedAt = now;
    } else if (now.minus(servedAt).compareTo(patience) >= 0) {
      streams.forEach(out -> out.end(CallStatus.NO_LEADER));
      streams.clear();
      stop.run();
    }
  }

  private static boolean lacksQuorum(StoreHealth condition) {
    return condition
        .waiting()
        .filter(why -> why.reason() == StoreHealth.Reason.NO_QUORUM)
        .isPresent();
  }
}

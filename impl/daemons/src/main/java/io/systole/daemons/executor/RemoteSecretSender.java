package io.systole.daemons.executor;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.secrets.Secrets;
import io.systole.protocol.executor.OperationOrder;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * On the host of a remote node: sends the remote node the secrets that its orders need. A changed
 * secret is sent again, since monitors recur on the remote node without a new order. Only the event
 * loop may use this.
 */
final class RemoteSecretSender {
  private static final Duration REREAD = Duration.ofSeconds(1);

  private final EventLoop loop;
  private final Secrets secrets;
  private final Consumer<Element> connection;
  private final Table<String, String, Element> sent = TreeBasedTable.create();
  private Optional<EventLoop.Timer> timer = Optional.empty();

  RemoteSecretSender(RoleContext context, Consumer<Element> connection) {
    this.loop = context.loop();
    this.secrets = Secrets.remembered(context.configuration());
    this.connection = connection;
  }

  void sendFor(OperationOrder order) {
    sendFor(order.resource(), order.parameters());
  }

  void sendFor(String resource, Map<String, String> parameters) {
    parameters.forEach((name, value) -> {
      if (value.equals(Secrets.ELSEWHERE)) {
        send(resource, name);
      }
    });
    if (timer.isEmpty() && !sent.isEmpty()) {
      timer = Optional.of(loop.every(REREAD, "secrets", this::reread));
    }
  }

  void close() {
    timer.ifPresent(EventLoop.Timer::cancel);
  }

  private void reread() {
    List.copyOf(sent.values())
        .forEach(secret -> send(secret.attribute("rsc", ""), secret.attribute("name", "")));
  }

  private void send(String resource, String parameter) {
    Element secret = SentSecrets.message(secrets, resource, parameter);
    if (!secret.equals(sent.put(resource, parameter, secret))) {
      connection.accept(secret);
    }
  }
}

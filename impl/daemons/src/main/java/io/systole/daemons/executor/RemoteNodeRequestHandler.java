package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.kernel.AgentName;
import io.systole.node.PacemakerEnvironment;
import io.systole.protocol.executor.AgentParameters;
import io.systole.protocol.executor.ExecutorState;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.MessageChannel;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** On a remote node: handles the requests of its host. Only the event loop may use this. */
final class RemoteNodeRequestHandler {
  // The protocol reports errors as negated errno values.
  private static final int NO_SUCH_RESOURCE = -19;
  private static final int INVALID = -22;
  private static final int NOT_SUPPORTED = -95;

  private static final Duration ACKNOWLEDGEMENT = Duration.ofSeconds(20);

  private final RoleContext context;
  private final Runnable ended;
  private final RemoteExecutor executor;
  private final Optional<String> startState;
  private final TunneledCommandSockets tools;
  private final Map<String, AgentName> registered = new HashMap<>();

  private final Set<String> watched = new HashSet<>();

  private Optional<MessageChannel> holder = Optional.empty();
  private Optional<EventLoop.Timer> leaving = Optional.empty();

  RemoteNodeRequestHandler(RoleContext context, Runnable ended, RemoteExecutor executor)
      throws IpcException {
    this.executor = executor;
    this.context = context;
    this.ended = ended;
    this.startState =
        PacemakerEnvironment.value(context.configuration(), PacemakerEnvironment.START_STATE);
    this.tools = new TunneledCommandSockets(context);
  }

  void received(MessageChannel channel, Element request) {
    String operation = request.attribute(LrmdProtocol.OPERATION, "");
    if (!operation.equals("register") && !holder.equals(Optional.of(channel))) {
      channel.close("it does not hold this node");
      return;
    }
    if (operation.equals(LrmdProtocol.RELAY)) {
      relayed(channel, request);
      return;
    }
    Element data = request.at("lrmd_calldata", "lrmd_rsc").orElse(Element.of("lrmd_rsc"));
    int code =
        switch (operation) {
          case "register" -> takeOver(channel, request);
          case "lrmd_rsc_register" -> register(data);
          case "lrmd_rsc_exec" -> execute(channel, data);
          case "ipc_fwd" -> forwarded(new TunnelMessage(request));
          case LrmdProtocol.WATCH -> watch(channel, data);
          case LrmdProtocol.UNWATCH -> unwatch(data.attribute(LrmdProtocol.RESOURCE, ""));
          case "lrmd_rsc_poke" -> 0;
          default -> NOT_SUPPORTED;
        };
    Element reply =
        Element.builder("lrmd_reply")
            .attribute("lrmd_rc", code)
            .attribute(
                LrmdProtocol.START_STATE, startState.filter(_ -> operation.equals("register")))
            .attribute(
                LrmdProtocol.WATCH, Optional.of("true").filter(_ -> operation.equals("register")))
            .build();
    channel.send("reply", request.attribute(LrmdProtocol.ID, "0"), reply);
  }

  void disconnected(MessageChannel channel) {
    if (holder.equals(Optional.of(channel))) {
      context.log().info("the cluster is disconnected: " + channel.ended().join());
      holder = Optional.empty();
      unwatchAll();
      executor.disconnected();
      tools.use(holder);
      leaving.ifPresent(_ -> ended.run());
    }
  }

  /** Asks the cluster to move the resources away and to disconnect. Then the process ends. */
  void leave() {
    holder.ifPresentOrElse(
        channel -> {
          channel.send(
              "notify", "0", TunnelMessage.of("shutdown_req", TunnelMessage.OWN_SESSION).element());
          endAfter(ACKNOWLEDGEMENT);
        },
        ended);
  }

  void close() {
    holder.ifPresent(channel -> channel.close("this node stops"));
    tools.close();
    executor.close();
  }

  private void endAfter(Duration time) {
    leaving.ifPresent(EventLoop.Timer::cancel);
    leaving = Optional.of(context.loop().after(time, "end", ended));
  }

  private void relayed(MessageChannel channel, Element request) {
    try {
      if (!executor.hasJoinedHost()) {
        throw RelayMessages.wrong(request, "comes without a join");
      }
      for (Element message : request.children()) {
        executor.received(message);
      }
    } catch (XmlException e) {
      channel.close(String.valueOf(e.getMessage()));
    }
  }

  private int takeOver(MessageChannel channel, Element request) {
    Optional<Element> join = request.child(LrmdProtocol.JOIN);
    if (!join.map(executor::accepts).orElse(true)) {
      return LrmdProtocol.NOT_RESUMED;
    }
    holder.ifPresent(former -> former.close("another cluster node has connected"));
    holder = Optional.of(channel);
    registered.clear();
    unwatchAll();
    tools.use(holder);
    context.log().info(request.attribute("lrmd_clientname", "") + " has connected");
    if (join.isEmpty()) {
      executor.serveSingleCalls();
      return 0;
    }
    try {
      executor.join(join.get(), news -> channel.send("notify", "0", news));
    } catch (XmlException e) {
      context.log().warning("its join is refused: " + e.getMessage());
      executor.serveSingleCalls();
      return INVALID;
    }
    return 0;
  }

  private int register(Element data) {
    if (registered.size() >= ExecutorState.MAX_RESOURCES) {
      return NOT_SUPPORTED;
    }
    registered.put(data.attribute(LrmdProtocol.RESOURCE, ""), agent(data));
    return 0;
  }

  private static AgentName agent(Element data) {
    return new AgentName(
        data.attribute("lrmd_class", ""),
        data.attribute("lrmd_provider", ""),
        data.attribute("lrmd_type", ""));
  }

  private int watch(MessageChannel channel, Element data) {
    if (watched.size() >= ExecutorState.MAX_RESOURCES) {
      return NOT_SUPPORTED;
    }
    String resource = data.attribute(LrmdProtocol.RESOURCE, "");
    watched.add(resource);
    executor
        .watcher()
        .watch(resource, agent(data), RemoteResourceWatcher.sendingTo(channel, resource));
    return 0;
  }

  private int unwatch(String resource) {
    watched.remove(resource);
    executor.watcher().unwatch(resource);
    return 0;
  }

  private void unwatchAll() {
    watched.forEach(executor.watcher()::unwatch);
    watched.clear();
  }

  private int execute(MessageChannel channel, Element data) {
    String resource = data.attribute(LrmdProtocol.RESOURCE, "");
    AgentName agent = registered.get(resource);
    int timeout = LrmdProtocol.number(data, "lrmd_timeout", 0);
    if (agent == null) {
      return NO_SUCH_RESOURCE;
    }
    if (timeout <= 0
        || LrmdProtocol.number(data, "lrmd_rsc_interval", 0) != 0
        || executor.hasJoinedHost()) {
      return NOT_SUPPORTED;
    }
    AgentCall call =
        AgentCall.of(
            agent,
            resource,
            data.attribute("lrmd_rsc_action", ""),
            data.child("attributes").map(AgentParameters::read).orElse(ImmutableSortedMap.of()),
            Duration.ofMillis(timeout));
    String token = data.attribute(LrmdProtocol.TOKEN, "");
    executor.run(
        call,
        () -> channel.send("notify", "0", Element.of("lrmd_notify", LrmdProtocol.PAUSED, token)),
        done ->
            channel.send(
                "notify", "0", RemoteAgentResults.write(done).with(LrmdProtocol.TOKEN, token)));
    return 1;
  }

  private int forwarded(TunnelMessage message) {
    switch (message.operation()) {
      case "shutdown_ack" ->
          leaving.ifPresent(
              _ -> endAfter(context.configuration().supervision().shutdownEscalation()));
      case "shutdown_nack" -> leaving.ifPresent(_ -> ended.run());
      default -> tools.received(message);
    }
    return 0;
  }
}

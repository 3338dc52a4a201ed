package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.CommandRunner;
import io.systole.agents.ProcessGroups;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.NodeAgents;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.kernel.AgentName;
import io.systole.node.HostSettings;
import io.systole.protocol.executor.AgentParameters;
import io.systole.protocol.executor.ExecutorState;
import io.systole.remote.Lrmd;
import io.systole.remote.MessageChannel;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Answers the requests of a cluster node on a remote node. For the event loop alone. */
final class RemoteExecutor {
  // Negative error numbers of the system, as the protocol has them.
  private static final int NO_SUCH_RESOURCE = -19;
  private static final int NOT_SUPPORTED = -95;

  private static final Duration ACKNOWLEDGEMENT = Duration.ofSeconds(20);

  private final RoleContext context;
  private final Runnable ended;
  private final NodeAgents.ResourceAgents agents;
  private final Optional<String> startState;
  private final ToolSockets tools;
  private final TimeoutPauses pauses;
  private final Map<String, AgentName> registered = new HashMap<>();

  private final Set<String> watched = new HashSet<>();

  /** Per resource. A new connection's operation waits for that of the connection before. */
  private final Map<String, CompletableFuture<AgentResult>> last = new HashMap<>();

  private Optional<MessageChannel> holder = Optional.empty();
  private Optional<EventLoop.Timer> leaving = Optional.empty();

  RemoteExecutor(RoleContext context, Runnable ended, TimeoutPauses pauses) throws IpcException {
    this.pauses = pauses;
    this.context = context;
    this.ended = ended;
    this.startState = HostSettings.value(context.configuration(), HostSettings.START_STATE);
    this.agents = NodeAgents.resources(context, new CommandRunner(new ProcessGroups()));
    this.tools = new ToolSockets(context);
  }

  void received(MessageChannel channel, Element request) {
    String operation = request.attribute(Lrmd.OPERATION, "");
    if (!operation.equals("register") && !holder.equals(Optional.of(channel))) {
      channel.close("it does not hold this node");
      return;
    }
    Element data = request.at("lrmd_calldata", "lrmd_rsc").orElse(Element.of("lrmd_rsc"));
    int code =
        switch (operation) {
          case "register" -> takeOver(channel, request.attribute("lrmd_clientname", ""));
          case "lrmd_rsc_register" -> register(data);
          case "lrmd_rsc_exec" -> execute(channel, data);
          case "ipc_fwd" -> forwarded(new TunnelMessage(request));
          case Lrmd.WATCH -> watch(channel, data);
          case Lrmd.UNWATCH -> unwatch(data.attribute(Lrmd.RESOURCE, ""));
          case "lrmd_rsc_poke" -> 0;
          default -> NOT_SUPPORTED;
        };
    Element reply =
        Element.builder("lrmd_reply")
            .attribute("lrmd_rc", code)
            .attribute(Lrmd.START_STATE, startState.filter(_ -> operation.equals("register")))
            .attribute(Lrmd.WATCH, Optional.of("true").filter(_ -> operation.equals("register")))
            .build();
    channel.send("reply", request.attribute(Lrmd.ID, "0"), reply);
  }

  void disconnected(MessageChannel channel) {
    if (holder.equals(Optional.of(channel))) {
      context.log().info("the cluster is disconnected: " + channel.ended().join());
      holder = Optional.empty();
      unwatchAll();
      tools.use(holder);
      leaving.ifPresent(_ -> ended.run());
    }
  }

  /** The cluster moves the resources away and disconnects. Then the process ends. */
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
  }

  private void endAfter(Duration time) {
    leaving.ifPresent(EventLoop.Timer::cancel);
    leaving = Optional.of(context.loop().after(time, "end", ended));
  }

  private int takeOver(MessageChannel channel, String name) {
    holder.ifPresent(former -> former.close("another cluster node has connected"));
    holder = Optional.of(channel);
    registered.clear();
    unwatchAll();
    last.values().removeIf(CompletableFuture::isDone);
    tools.use(holder);
    context.log().info(name + " has connected");
    return 0;
  }

  private int register(Element data) {
    if (registered.size() >= ExecutorState.MAX_RESOURCES) {
      return NOT_SUPPORTED;
    }
    registered.put(data.attribute(Lrmd.RESOURCE, ""), agent(data));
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
    String resource = data.attribute(Lrmd.RESOURCE, "");
    watched.add(resource);
    agents.watcher().watch(resource, agent(data), RemoteWatcher.sendingTo(channel, resource));
    return 0;
  }

  private int unwatch(String resource) {
    watched.remove(resource);
    agents.watcher().unwatch(resource);
    return 0;
  }

  private void unwatchAll() {
    watched.forEach(agents.watcher()::unwatch);
    watched.clear();
  }

  private int execute(MessageChannel channel, Element data) {
    String resource = data.attribute(Lrmd.RESOURCE, "");
    AgentName agent = registered.get(resource);
    int timeout = Lrmd.number(data, "lrmd_timeout", 0);
    if (agent == null) {
      return NO_SUCH_RESOURCE;
    }
    if (timeout <= 0 || Lrmd.number(data, "lrmd_rsc_interval", 0) != 0) {
      return NOT_SUPPORTED;
    }
    AgentCall call =
        AgentCall.of(
            agent,
            resource,
            data.attribute("lrmd_rsc_action", ""),
            data.child("attributes").map(AgentParameters::read).orElse(ImmutableSortedMap.of()),
            Duration.ofMillis(timeout));
    Element paused = Element.of("lrmd_notify", Lrmd.PAUSED, data.attribute(Lrmd.TOKEN, ""));
    Supplier<CompletableFuture<AgentResult>> run =
        () ->
            pauses
                .watch(call, agents.start(call), () -> channel.send("notify", "0", paused))
                .result();
    CompletableFuture<AgentResult> before = last.get(resource);
    CompletableFuture<AgentResult> result =
        before == null ? run.get() : before.thenCompose(_ -> run.get());
    last.put(resource, result);
    var _ =
        result.thenAccept(done ->
            channel.send(
                "notify",
                "0",
                RemoteResults.write(done).with(Lrmd.TOKEN, data.attribute(Lrmd.TOKEN, ""))));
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

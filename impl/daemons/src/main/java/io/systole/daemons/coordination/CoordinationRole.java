package io.systole.daemons.coordination;

import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreMaintenanceCommands;
import io.systole.coordination.StoreServer;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.IpcRequest;
import io.systole.node.config.CoordinationSettings;
import io.systole.node.config.StoreSizeLimits;
import java.util.Optional;

/** {@code systoled coordination}. Failures never end the node: the role logs them and retries. */
public final class CoordinationRole implements Role {
  public static final String NAME = "coordination";

  private Optional<Parts> parts = Optional.empty();

  private record Parts(
      StoreReplicaShell group,
      StoreClientRequests requests,
      StoreAdminRequests administration,
      FencingSubscriber news,
      Optional<EtcdPort> port) {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(RoleContext context) throws RoleException {
    CoordinationSettings settings =
        context
            .configuration()
            .coordination()
            .orElseThrow(() ->
                RoleException.misconfigured(
                    "add <coordination/> to " + context.configuration().file()));
    StoreReplicaShell group = new StoreReplicaShell(context, settings);
    StoreServer server = group.server();
    StoreApiForClient calls =
        new StoreApiForClient(
            server, context.configuration().cluster(), "", ByteString.EMPTY, true, true);
    Optional<EtcdPort> port =
        settings.port() == 0
            ? Optional.empty()
            : Optional.of(new EtcdPort(context, settings, calls));
    parts =
        Optional.of(
            new Parts(
                group,
                new StoreClientRequests(calls),
                new StoreAdminRequests(context, server, settings.maxBytes(), port),
                new FencingSubscriber(context, server),
                port));
    group.join();
    port.ifPresent(EtcdPort::open);
    var _ = context.loop().every(StoreServer.TICK, "tick", group::tick);
    StoreSizeLimits size = settings.size();
    StoreMaintenanceCommands upkeep =
        new StoreMaintenanceCommands(size.maxBytes(), size.applications(), size.history());
    var _ = context.loop().every(StoreServer.TICK, "upkeep", () -> upkeep.tick(server));
    StoreMemoryReleaser.start(context, server);
  }

  @Override
  public void requested(IpcRequest request) {
    Parts all = parts.orElseThrow();
    if (!all.administration().handles(request)) {
      all.requests().requested(request);
    }
  }

  @Override
  public void stop() {
    parts.ifPresent(p -> {
      p.port().ifPresent(EtcdPort::close);
      p.news().close();
      p.administration().close();
      p.group().leave();
    });
  }
}

package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.daemons.attributes.AttributesRole;
import io.systole.daemons.cib.CibRole;
import io.systole.daemons.controller.ControllerRole;
import io.systole.daemons.coordination.CoordinationRole;
import io.systole.daemons.executor.ExecutorRole;
import io.systole.daemons.fencer.FencerRole;
import io.systole.daemons.messaging.ConfiguredEngineFactory;
import io.systole.daemons.messaging.MessagingRole;
import io.systole.daemons.runtime.EngineFactory;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.scheduler.SchedulerRole;
import io.systole.node.config.NodeConfiguration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The factories of all roles by name, in the order in which a node starts the roles.
 *
 * @param engines opens the engine for those roles that need it
 */
public record RoleRegistry(ImmutableMap<String, Supplier<Role>> roles, EngineFactory engines) {

  /** The roles of Systole. A new role is registered only here. */
  public static RoleRegistry systole() {
    return new RoleRegistry(
        ImmutableMap.<String, Supplier<Role>>builder()
            .put(MessagingRole.NAME, MessagingRole::new)
            .put(CibRole.NAME, CibRole::new)
            .put(SchedulerRole.NAME, SchedulerRole::new)
            .put(ExecutorRole.NAME, ExecutorRole::new)
            .put(FencerRole.NAME, FencerRole::new)
            .put(AttributesRole.NAME, AttributesRole::new)
            .put(CoordinationRole.NAME, CoordinationRole::new)
            .put(ControllerRole.NAME, ControllerRole::new)
            .buildOrThrow(),
        new ConfiguredEngineFactory());
  }

  public ImmutableList<String> names() {
    return roles.keySet().asList();
  }

  /** The roles that this node runs. With Corosync, no messaging role is needed. */
  public ImmutableList<String> names(NodeConfiguration configuration) {
    boolean embedded = configuration.engine().type() == NodeConfiguration.EngineType.JGROUPS;
    return names().stream()
        .filter(
            role -> configuration.coordination().isPresent() || !role.equals(CoordinationRole.NAME))
        .filter(role -> embedded || !role.equals(MessagingRole.NAME))
        .collect(ImmutableList.toImmutableList());
  }

  public Optional<Role> create(String name) {
    return Optional.ofNullable(roles.get(name)).map(Supplier::get);
  }
}

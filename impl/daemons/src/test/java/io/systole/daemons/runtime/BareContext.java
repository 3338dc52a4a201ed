package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.ClusterEngine;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;

/** A role's surroundings without the role. */
public record BareContext(ClusterEngine engine, Path folder, LoopThread thread, EventLoop loop)
    implements RoleContext {

  BareContext(ClusterEngine engine) {
    this(engine, Path.of("/nowhere"));
  }

  public BareContext(ClusterEngine engine, Path folder) {
    this(engine, folder, new LoopThread("test"));
  }

  private BareContext(ClusterEngine engine, Path folder, LoopThread thread) {
    this(
        engine,
        folder,
        thread,
        new EventLoop(
            "test",
            thread,
            cause -> {
              throw new AssertionError(cause);
            }));
  }

  @Override
  public String role() {
    return "test";
  }

  @Override
  public NodeConfiguration configuration() {

    return new NodeConfiguration(
        folder.resolve("systole.xml"),
        "test",
        engine.self(),
        folder,
        folder,
        folder,
        Optional.empty(),
        Optional.empty(),
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.JGROUPS, 1, false, Optional.empty(), ImmutableList.of()),
        new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
        NodeConfiguration.Supervision.DEFAULT);
  }

  @Override
  public Logger log() {
    return Logger.getLogger("test");
  }

  @Override
  public String build() {
    return "test";
  }

  @Override
  public long incarnation() {
    return 1;
  }

  @Override
  public Optional<Path> image() {
    return Optional.empty();
  }

  @Override
  public ClusterEngine openEngine() {
    return engine;
  }

  @Override
  public void fatal(Throwable cause) {
    throw new AssertionError(cause);
  }
}

package io.systole.refinement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.systole.node.config.EngineQuorum;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.watchdog.NodeLossDelays;
import io.systole.protocol.watchdog.QuorumConfiguration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No daemon keeps the list of nodes of its start. All use {@code CurrentConfiguration}. */
class NodeListCopiesTest {

  private static final JavaClasses DAEMONS =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.systole.daemons", "io.systole.console");

  private static final ImmutableList<Class<?>> CHANGING =
      ImmutableList.of(
          NodeConfiguration.Engine.class,
          NodeConfiguration.Member.class,
          EngineQuorum.class,
          QuorumConfiguration.class,
          NodeLossDelays.class);

  /** Each method that reads nodes, votes or times, and why its result cannot become old. */
  private static final ImmutableMap<String, String> READERS =
      ImmutableMap.<String, String>builder()
          .put("AttributeManager.sweepIfDue", "runs for each message")
          .put("FenceAgentCalls.target", "runs for each call of an agent")
          .put("ConfiguredEngineFactory.options", "the embedded engine changes only at a restart")
          .put("EtcdPort.urls", "runs for each request")
          .put("EventRecorder.nodesLeft", "runs for each event")
          .put("NodeListReader.of", "runs after each change")
          .put("HungStoreProcessDetector.isOneOfTwo", "runs for each look")
          .put("StoreReplicaShell.listed", "runs after each change")
          .put("MachineTraceFile.open", "the header of a trace describes the start")
          .put("WatchdogFenceableNodes.lease", "runs for each lease")
          .put("WatchdogFenceableNodes.refusal", "runs for each fencing, and after each change")
          .buildOrThrow();

  @Test
  void eachReaderOfTheNodesIsKnownToReadAgain() {
    assertEquals(
        ImmutableSortedSet.copyOf(READERS.keySet()),
        ImmutableSortedSet.copyOf(
            readers().map(unit -> unit.getOwner().getSimpleName() + "." + unit.getName()).toList()),
        "read context.configuration() at each use or in onEngineChange, and list the method here");
  }

  @Test
  void noFieldHoldsThem() {
    List<JavaClass> reading = readers().map(JavaCodeUnit::getOwner).toList();
    assertEquals(
        List.of(),
        DAEMONS.stream()
            .flatMap(type -> type.getFields().stream())
            .filter(field ->
                field.getAllInvolvedRawTypes().stream()
                    .anyMatch(held ->
                        CHANGING.stream().anyMatch(held::isEquivalentTo)
                            || (held.isEquivalentTo(NodeConfiguration.class)
                                && reading.contains(field.getOwner()))))
            .toList());
  }

  private static Stream<JavaCodeUnit> readers() {
    return DAEMONS.stream()
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(call -> call.getTargetOwner().isEquivalentTo(NodeConfiguration.Engine.class))
        .filter(call -> !call.getName().matches("type|file|keyFile|equals"))
        .map(call -> call.getOrigin());
  }
}

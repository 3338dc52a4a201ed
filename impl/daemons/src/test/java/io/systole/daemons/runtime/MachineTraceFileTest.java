package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.Timeouts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A trace on a broken disk ends, and its daemon goes on. */
@Timeout(Timeouts.HANG_SECONDS)
final class MachineTraceFileTest {

  private record Ticked() {}

  @TempDir private Path folder;
  private ManualNode node;
  private Path file;

  @BeforeEach
  void prepare() throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(1));
    file = Files.createDirectory(folder.resolve("t")).resolve("trace");
  }

  @Test
  void eachStepIsInTheFileAtOnce() throws Exception {
    Trace trace = MachineTraceFile.open(node, "Clock", file);
    trace.stepped(step(1));

    assertEquals(2, Files.readAllLines(file).size());
    assertEquals(List.of(), node.logged("has ended"));
  }

  @Test
  void aFileThatCannotBeMadeEndsTheTrace() throws Exception {
    Files.createDirectory(file);

    assertEnds(MachineTraceFile.open(node, "Clock", file));
  }

  @Test
  void aFailedWriteEndsTheTrace() throws Exception {
    pipe();
    Thread reader = Thread.ofPlatform().start(this::readOneByte);
    Trace trace = MachineTraceFile.open(node, "Clock", file);
    reader.join();

    assertEnds(trace);
  }

  @Test
  @Tag("slow")
  void aDiskThatHangsEndsTheTrace() throws Exception {
    pipe();

    assertEnds(MachineTraceFile.open(node, "Clock", file));
    Files.newInputStream(file).close();
  }

  private void assertEnds(Trace trace) {
    trace.stepped(step(1));
    trace.stepped(step(2));

    assertEquals(1, node.logged("has ended").size());
  }

  /** Opening it waits for a reader, and writing fails when the reader has left. */
  private void pipe() throws Exception {
    assertEquals(0, new ProcessBuilder("mkfifo", "-m", "600", file.toString()).start().waitFor());
  }

  private void readOneByte() {
    try (InputStream in = Files.newInputStream(file)) {
      assertEquals('{', in.read());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Trace.TracedStep step(long seq) {
    return new Trace.TracedStep(
        "Clock",
        node.node(),
        1,
        seq,
        new Ticked(),
        new StepCause.Local("timer"),
        ImmutableList.of(),
        0,
        0,
        ImmutableList.of(),
        Optional.empty());
  }
}

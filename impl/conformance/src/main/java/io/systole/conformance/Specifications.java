package io.systole.conformance;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.io.Resources;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Unpacks the bundled specifications, and evaluates single steps on them with TLC. */
public final class Specifications implements AutoCloseable {

  private static final ImmutableList<String> FILES =
      ImmutableList.of(
          "lib/Bus.tla",
          "lib/Drafts.tla",
          "lib/Epochs.tla",
          "lib/History.tla",
          "lib/Maps.tla",
          "lib/Steps.tla",
          "cib/CibNode.tla",
          "election/ElectionNode.tla",
          "fencing/FencingNode.tla",
          "join/JoinNode.tla",
          "nodes/NodesNode.tla",
          "recovery/ClaimRules.tla",
          "recovery/LedgerNode.tla",
          "transition/TransitionNode.tla",
          "traces/Traces.tla",
          "traces/Traces.cfg");

  private final Path folder;
  private final TlcEvaluator evaluator;

  private Specifications(Path folder) throws TlcException {
    this.folder = folder;
    this.evaluator = TlcEvaluator.open(folder, "Traces", "Traces", ImmutableList.of());
  }

  /** Starts TLC in a process of its own. */
  public static Specifications open() throws TlcException {
    try {
      Path folder = Files.createTempDirectory("systole-spec");
      for (String file : FILES) {
        Files.writeString(
            folder.resolve(file.substring(file.indexOf('/') + 1)), text("spec/" + file));
      }
      return new Specifications(folder);
    } catch (IOException e) {
      throw new TlcException("the specifications can't be unpacked: " + e, e);
    }
  }

  static String text(String name) throws IOException {
    return Resources.toString(
        Resources.getResource(Specifications.class, "/" + name), StandardCharsets.UTF_8);
  }

  TlcEvaluator evaluator() {
    return evaluator;
  }

  @Override
  public void close() throws TlcException {
    evaluator.close();
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new TlcException(folder + " can't be removed: " + e, e);
    }
  }
}

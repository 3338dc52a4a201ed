package io.systole.refinement.checked;

import com.google.common.collect.ImmutableList;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The program behind {@code ci/models}: runs TLC where a result is missing or stale. */
public final class StoreResults {

  private StoreResults() {}

  /** Arguments: the folder of the specifications, then protocols; none means all. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    Path folder = Path.of(arguments[0]);
    List<Manifest> manifests = new ArrayList<>();
    for (int i = 1; i < arguments.length; i++) {
      manifests.add(Manifest.read(folder.resolve(arguments[i])));
    }
    int failed = 0;
    // Not the common pool: the end of each TLC process is reported on one of its threads.
    try (ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      List<Future<Integer>> updates = new ArrayList<>();
      for (Manifest manifest : manifests.isEmpty() ? Manifest.all(folder) : manifests) {
        updates.add(threads.submit(() -> update(manifest)));
      }
      for (Future<Integer> update : updates) {
        failed += update.get();
      }
    }
    System.out.println(failed == 0 ? "the stored results are current" : failed + " checks failed");
    System.exit(failed == 0 ? 0 : 1);
  }

  /** Returns how many checks failed. Their results are not stored. */
  private static int update(Manifest manifest) throws IOException {
    CheckedFile file = CheckedFile.read(manifest);
    ImmutableList<Check> checks = Checks.of(manifest);
    file.retain(checks);
    Check.Graphs graphs = new TlcGraphs(manifest);
    int failed = 0;
    for (Check check : checks) {
      if (file.result(check).isEmpty() && !store(check, graphs, file)) {
        failed++;
      }
    }
    return failed;
  }

  private static boolean store(Check check, Check.Graphs graphs, CheckedFile file)
      throws IOException {
    String name = check.manifest().protocol() + ", " + check.name() + ": ";
    String inputs = Inputs.hash(check);
    long begun = System.nanoTime();
    try {
      Result result = check.run(graphs);
      file.put(check, inputs, result);
      long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
      int expected = check.models().stream().mapToInt(Model::seconds).sum();
      String late = seconds > expected ? ", the manifest expects at most " + expected : "";
      System.out.println(name + result.verdict() + " (" + seconds + " s" + late + ")");
      return true;
    } catch (CheckFailedException | TlcException e) {
      System.out.println(name + "FAILED: " + e.getMessage());
      return false;
    }
  }
}

package io.systole.refinement.spec;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.hash.Hashing;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.alphabet.AlphabetComposition;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.Inputs;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.ModelRun;
import io.systole.refinement.tlc.TlcSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The values of a model's operators. Where graphs are kept, so are these values: a test of changed
 * code then runs without TLC.
 */
public final class SpecValues implements AlphabetComposition.Operators, AutoCloseable {

  private static final String COMPLETE = "complete";
  private static final ConcurrentHashMap<Path, Tla> KNOWN = new ConcurrentHashMap<>();

  private final TlcSpec spec;
  private final Path folder;
  private Optional<TlcEvaluator> evaluator = Optional.empty();

  private SpecValues(Manifest manifest, Model model) throws IOException {
    spec = ModelRun.spec(manifest, model);
    folder = Path.of(GraphCheck.KEPT, "values-" + Inputs.hash(new Check.OfGraph(manifest, model)));
  }

  /** A composition that depends on values of its model. */
  @FunctionalInterface
  public interface Reader<C> {
    C read(SpecValues values) throws TlcException;
  }

  public static <C> C read(String protocol, String model, Reader<C> reader) {
    Manifest manifest = Specs.manifest(protocol);
    try (SpecValues values = new SpecValues(manifest, manifest.model(model))) {
      C composition = reader.read(values);
      if (!GraphCheck.KEPT.isEmpty()) {
        Files.write(values.folder.resolve(COMPLETE), new byte[0]);
      }
      return composition;
    } catch (IOException | TlcException e) {
      throw new AssertionError("could not read the values of " + model, e);
    }
  }

  @Override
  public Tla evaluate(String operator, Tla... arguments) throws TlcException {
    if (GraphCheck.KEPT.isEmpty()) {
      return evaluator().evaluate(operator, arguments);
    }
    Path file =
        folder.resolve(operator + Hashing.sha256().hashUnencodedChars(Arrays.toString(arguments)));
    try {
      if (!KNOWN.containsKey(file)) {
        if (!Files.exists(file)) {
          assertFalse(
              Files.exists(folder.resolve(COMPLETE)),
              () -> "the code has reached other states than when " + folder + " was written");
          Path part = Files.createTempFile(Files.createDirectories(folder), "value", ".part");
          Files.writeString(part, evaluator().evaluate(operator, arguments).toString());
          Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        }
        KNOWN.put(file, Tla.parse(Files.readString(file)));
      }
      return requireNonNull(KNOWN.get(file));
    } catch (IOException e) {
      throw new TlcException("could not keep a value in " + file, e);
    }
  }

  private TlcEvaluator evaluator() throws TlcException {
    if (evaluator.isEmpty()) {
      evaluator = Optional.of(spec.evaluator());
    }
    return evaluator.get();
  }

  @Override
  public void close() throws TlcException {
    if (evaluator.isPresent()) {
      evaluator.get().close();
    }
  }
}

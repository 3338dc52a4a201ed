package io.systole.refinement.proof;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Mutant;
import io.systole.refinement.tlc.StateGraph;
import io.systole.refinement.tlc.TlcSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * TLC's graph of a model, and its states in the terms of a proof. The operator {@code Views} maps
 * each subject that the proof follows, such as a resource, to a state for {@link Structure}.
 */
final class ModelViews {

  private static final String ROOT = "Tied";
  private static final String OPERATOR = "ViewTexts";

  private final StateGraph graph;
  private final ImmutableList<Tla> texts;
  private final Map<String, Tla> parsed = new HashMap<>();

  private ModelViews(TlcSpec.Walk walk) {
    this.graph = walk.graph();
    this.texts = walk.values().get(OPERATOR);
  }

  /**
   * Walks a model. Its own properties are left out, since other tests check them.
   *
   * @param module that defines {@code Views}
   * @param changes of the specification, each in another module
   */
  static ModelViews walk(Manifest manifest, String model, String module, List<Mutant> changes)
      throws IOException, TlcException {
    Path folder = Files.createTempDirectory("systole-tie");
    try {
      Files.writeString(
          folder.resolve(ROOT + ".tla"), rootModule(manifest.model(model).module(), module));
      Files.writeString(
          folder.resolve(ROOT + ".cfg"),
          Files.readString(manifest.folder().resolve(model + ".cfg"))
              .replaceAll("(?m)^(INVARIANTS|PROPERTIES)\\n( .*\\n)*", ""));
      for (Mutant change : changes) {
        String file = change.module() + ".tla";
        String text = Files.readString(manifest.folder().resolve(file));
        checkArgument(text.contains(change.replaced()), "%s changes nothing", change.name());
        Files.writeString(folder.resolve(file), text.replace(change.replaced(), change.by()));
      }
      ImmutableList<Path> libraries =
          ImmutableList.<Path>builder().add(manifest.folder()).addAll(manifest.libraries()).build();
      TlcSpec.Walk walk =
          new TlcSpec(folder, ROOT, ROOT, libraries).walkAndTell(ImmutableList.of(OPERATOR));
      return new ModelViews(walk);
    } finally {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /** Many states have the same view. As a text, it is parsed only once. */
  private static String rootModule(String model, String view) {
    return """
    ---- MODULE Tied ----
    EXTENDS TLC, %s, %s
    ViewTexts == [subject \\in DOMAIN Views |-> ToString(Views[subject])]
    ====
    """
        .formatted(model, view);
  }

  StateGraph graph() {
    return graph;
  }

  Set<Tla> subjects() {
    return ((Tla.Function) texts.getFirst()).pairs().keySet();
  }

  Tla.Function view(int state, Tla subject) {
    Tla text = ((Tla.Function) texts.get(state)).pairs().get(subject);
    return (Tla.Function)
        parsed.computeIfAbsent(((Tla.Text) Objects.requireNonNull(text)).value(), Tla::parse);
  }
}

package io.systole.refinement.proof;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.systole.conformance.graph.StateGraph;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcException;
import io.systole.conformance.tlc.TlcSpec;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * TLC's graph of a model, and its states in the terms of a proof.
 *
 * @param views per state, the value of the operator {@code Views}: a function from each subject
 *     that the proof follows, such as a resource, to a state for {@link Structure}
 */
record ModelViews(StateGraph graph, ImmutableList<Tla> views) {

  private static final String ROOT = "Tied";
  private static final String OPERATOR = "Views";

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
          folder.resolve(ROOT + ".tla"),
          "---- MODULE %s ----\nEXTENDS %s, %s\n====\n"
              .formatted(ROOT, manifest.model(model).module(), module));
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
      return new ModelViews(walk.graph(), walk.values().get(OPERATOR));
    } finally {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  Set<Tla> subjects() {
    return ((Tla.Function) views.getFirst()).pairs().keySet();
  }

  Tla.Function view(int state, Tla subject) {
    Tla view = ((Tla.Function) views.get(state)).pairs().get(subject);
    return (Tla.Function) Objects.requireNonNull(view);
  }
}

package io.systole.refinement.checked;

import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.ModelRun;
import io.systole.refinement.tlc.TlcSpec;
import java.util.HashMap;
import java.util.Map;

/** The graphs of one protocol as TLC finds them. Each model is walked once. */
public final class TlcGraphs implements Check.Graphs {

  private final Manifest manifest;
  private final Map<String, TlcSpec.Walk> walks = new HashMap<>();

  public TlcGraphs(Manifest manifest) {
    this.manifest = manifest;
  }

  @Override
  public TlcSpec.Walk walk(Model model) throws TlcException {
    TlcSpec.Walk walk = walks.get(model.name());
    if (walk == null) {
      walk = ModelRun.spec(manifest, model).walk();
      walks.put(model.name(), walk);
    }
    return walk;
  }
}

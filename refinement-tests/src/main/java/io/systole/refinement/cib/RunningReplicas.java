package io.systole.refinement.cib;

import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.EditResult;
import io.systole.conformance.binding.CibByDigestBinding;
import io.systole.conformance.binding.CibByDigestBinding.Outcome;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.binding.SpecificationBinding;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Digest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Replicas that hold any CIB and take any change. What a change makes is worked out here anew. */
public final class RunningReplicas {

  /** The digests of configurations, by their own and by those of their CIBs. */
  private final Map<Digest, String> known = new HashMap<>();

  private RunningReplicas() {}

  public static SpecificationBinding<CibState, CibEvent, CibEffect> binding(NodeNumbering names) {
    RunningReplicas replicas = new RunningReplicas();
    return new CibByDigestBinding(
        names,
        replicas::configuration,
        replicas::configuration,
        (change, pre, _) -> outcome(change, pre.copy().cib()));
  }

  private static Outcome outcome(CibChange change, Cib before) {
    EditResult result = change.applyTo(before);
    if (change.isMisread(before, result)) {
      return new Outcome("odd", before);
    }
    return switch (result) {
      case EditResult.Refused _ -> new Outcome("bad", before);
      case EditResult.Applied applied -> new Outcome(kind(change, applied.kind()), applied.cib());
    };
  }

  private static String kind(CibChange change, EditResult.Kind kind) {
    return switch (kind) {
      case CONFIGURATION -> "conf";
      case STATUS -> "stat";
      case NOTHING -> change.mayConfigure() ? "same" : "none";
    };
  }

  private String configuration(Cib cib) {
    String is = cib.configurationDigest().toString();
    known.put(cib.digest(), is);
    known.put(cib.configurationDigest(), is);
    return is;
  }

  private String configuration(Digest digest) {
    return Optional.ofNullable(known.get(digest))
        .orElseThrow(
            () -> new IllegalArgumentException("no CIB with the digest " + digest + " was seen"));
  }
}

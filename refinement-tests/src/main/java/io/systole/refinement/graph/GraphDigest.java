package io.systole.refinement.graph;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.systole.refinement.tlc.StateGraph;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The digest of a graph: of its variables, initial states, states and labelled edges. All are
 * sorted by their fingerprints, so the order in which they were found does not count. A fingerprint
 * has 64 bits, as in TLC.
 */
public final class GraphDigest {

  private GraphDigest() {}

  /** SHA-256, in hexadecimal digits. */
  public static String of(StateGraph graph) {
    long[] labels = graph.labels().stream().mapToLong(l -> fingerprint(l.toString())).toArray();
    long[] states = new long[graph.size()];
    Arrays.setAll(states, state -> fingerprint(String.join("\t", graph.state(state).values())));
    Hasher digest = Hashing.sha256().newHasher();
    digest.putLong(fingerprint(String.join("\t", graph.variables())));
    putSorted(digest, graph.initial().stream().mapToLong(state -> states[state]).toArray());
    IntStream.range(0, states.length)
        .boxed()
        .sorted(Comparator.comparingLong(state -> states[state]))
        .forEachOrdered(state -> {
          long[] raw = graph.rawEdges(state);
          long[] edges = new long[raw.length];
          Arrays.setAll(edges, i -> labels[StateGraph.label(raw[i])] + states[(int) raw[i]]);
          putSorted(digest.putLong(states[state]), edges);
        });
    return digest.hash().toString();
  }

  private static void putSorted(Hasher digest, long[] fingerprints) {
    Arrays.sort(fingerprints);
    digest.putInt(fingerprints.length);
    for (long fingerprint : fingerprints) {
      digest.putLong(fingerprint);
    }
  }

  private static long fingerprint(String text) {
    return Hashing.farmHashFingerprint64()
        .hashBytes(text.getBytes(StandardCharsets.UTF_8))
        .asLong();
  }
}

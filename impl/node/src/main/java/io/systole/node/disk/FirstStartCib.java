package io.systole.node.disk;

import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.options.SetKind;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/**
 * The initial CIB of a cluster made by {@code systole cluster setup}. That command leaves a marker
 * file in the node's CIB folder. The node's first start then uses this CIB, and removes the marker.
 * This CIB was not written in any term, so the CIB of any running cluster wins over it.
 */
public final class FirstStartCib {

  /** The name of the marker file that makes a node start with the CIB of a new cluster. */
  public static final String FILE = "new-cluster";

  /** A new cluster's resource defaults. Without stickiness, services move when a node joins. */
  private static final ImmutableMap<ResourceOption, String> DEFAULTS =
      ImmutableMap.of(
          ResourceOption.RESOURCE_STICKINESS, "100", ResourceOption.MONITOR_ON_EVIDENCE, "true");

  /**
   * A new cluster's options. {@code recovery-on-evidence} needs Corosync with the transport knet
   * and without a quorum device. {@code systole cluster setup} meets both conditions.
   */
  private static final ImmutableMap<ClusterOption, String> OPTIONS =
      ImmutableMap.of(ClusterOption.RECOVERY_ON_EVIDENCE, "true");

  private FirstStartCib() {}

  public static void request(Path folder) throws IOException {
    PrivateFiles.durableFolder(folder);
    PrivateFiles.replace(folder.resolve(FILE), "");
  }

  public static boolean isRequested(Path folder) {
    return Files.exists(folder.resolve(FILE));
  }

  public static void withdraw(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(FILE));
  }

  /** Lists a new cluster's resource defaults and options as {@code name=value}, for display. */
  public static String defaultsInWords() {
    Joiner.MapJoiner pairs = Joiner.on(", ").withKeyValueSeparator('=');
    return pairs.join(words(DEFAULTS, ResourceOption::word))
        + " and "
        + pairs.join(words(OPTIONS, ClusterOption::word));
  }

  public static Cib cib() {
    Element options =
        NvPair.set(
            SetKind.CLUSTER_OPTIONS, "cib-bootstrap-options", words(OPTIONS, ClusterOption::word));
    Element defaults =
        NvPair.set(
            SetKind.OPTIONS, "rsc_defaults-meta_attributes", words(DEFAULTS, ResourceOption::word));
    Element empty = Cib.empty().root();
    Element configuration =
        ResourceHistoryElements.changed(
            ResourceHistoryElements.changed(
                Cib.empty().configuration(), "crm_config", old -> old.plus(options)),
            "rsc_defaults",
            old -> old.plus(defaults));
    try {
      return Cib.of(
          empty
              .with("epoch", "1")
              .withChild(empty.children().indexOf(Cib.empty().configuration()), configuration));
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private static <T> ImmutableMap<String, String> words(
      Map<T, String> values, Function<T, String> word) {
    return values.entrySet().stream()
        .collect(toImmutableMap(one -> word.apply(one.getKey()), Map.Entry::getValue));
  }
}

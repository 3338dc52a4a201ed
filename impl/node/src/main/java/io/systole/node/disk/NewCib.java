package io.systole.node.disk;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.options.ResourceOption;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * The first CIB of a cluster that {@code systole cluster setup} has made. The command leaves a mark
 * in the folder of the node's CIB, and the node's first start removes it. The CIB has no term, so
 * that of any running cluster overrules it.
 */
public final class NewCib {

  /** The name of the mark. */
  public static final String FILE = "new-cluster";

  /** The resource defaults. Without a stickiness, services move whenever a node joins. */
  private static final ImmutableMap<ResourceOption, String> DEFAULTS =
      ImmutableMap.of(
          ResourceOption.RESOURCE_STICKINESS, "100", ResourceOption.MONITOR_ON_EVIDENCE, "true");

  private static final String SET = "rsc_defaults-meta_attributes";

  private NewCib() {}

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

  /** Its resource defaults, for a sentence. */
  public static String defaultsInWords() {
    return DEFAULTS.entrySet().stream()
        .map(pair -> pair.getKey().word() + "=" + pair.getValue())
        .collect(Collectors.joining(" and "));
  }

  public static Cib cib() {
    Element.Builder set = Element.builder("meta_attributes").attribute("id", SET);
    DEFAULTS.forEach((option, value) ->
        set.child(
            Element.of(
                "nvpair", "id", SET + "-" + option.word(), "name", option.word(), "value", value)));
    Element defaults = Element.of("rsc_defaults").plus(set.build());
    Element empty = Cib.empty().root();
    Element configuration =
        Cib.empty().configuration().withoutChildren(old -> old.is("rsc_defaults")).plus(defaults);
    try {
      return Cib.of(
          empty
              .with("epoch", "1")
              .withChild(empty.children().indexOf(Cib.empty().configuration()), configuration));
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }
}

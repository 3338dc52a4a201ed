package io.systole.node.disk;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The first CIB of a cluster that {@code systole cluster setup} has made. The command leaves a mark
 * in the folder of the node's CIB, and the node's first start removes it. The CIB has no term, so
 * that of any running cluster overrules it.
 */
public final class NewCib {

  /** The name of the mark. */
  public static final String FILE = "new-cluster";

  /** Without a stickiness, services move whenever a node joins. */
  public static final int STICKINESS = 100;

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

  public static Cib cib() {
    Element stickiness =
        Element.builder("nvpair")
            .attributes("id", SET + "-resource-stickiness", "name", "resource-stickiness")
            .attribute("value", STICKINESS)
            .build();
    Element defaults =
        Element.of("rsc_defaults").plus(Element.of("meta_attributes", "id", SET).plus(stickiness));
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

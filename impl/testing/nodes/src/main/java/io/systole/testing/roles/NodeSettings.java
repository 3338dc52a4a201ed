package io.systole.testing.roles;

import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the {@code systole.xml} of a test node, whose files are all in one folder. */
public final class NodeSettings {

  private static final int FIRST_PORT = 7801;

  private NodeSettings() {}

  /** Creates the folder, writes the file with these elements, and reads the file. */
  public static NodeConfiguration write(Path folder, String node, String elements)
      throws IOException, ConfigurationException {
    return write(folder, node, "", elements);
  }

  /** The same with more attributes of the root element. */
  public static NodeConfiguration write(
      Path folder, String node, String attributes, String elements)
      throws IOException, ConfigurationException {
    Path file = Files.createDirectories(folder).resolve("systole.xml");
    return NodeConfiguration.read(Files.writeString(file, text(node, attributes, elements)));
  }

  /** The content of that file. */
  public static String text(String node, String attributes, String elements) {
    return String.format(
        Locale.ROOT,
        "<systole cluster='c' node='%s' state='state' run='run' log='log' %s>%s</systole>",
        node,
        attributes,
        elements);
  }

  /** The {@code <engine>} of a cluster with the nodes {@code n1} to {@code nCOUNT}. */
  public static String engine(int count) {
    return engine(IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toArray(String[]::new));
  }

  /** The {@code <engine>} of a cluster with these nodes. */
  public static String engine(String... nodes) {
    return IntStream.range(0, nodes.length)
        .mapToObj(i ->
            String.format(
                Locale.ROOT,
                "<member node='%s' id='%d' address='127.0.0.1' port='%d'/>",
                nodes[i],
                i + 1,
                FIRST_PORT + i))
        .collect(Collectors.joining("", "<engine type='jgroups'>", "</engine>"));
  }
}

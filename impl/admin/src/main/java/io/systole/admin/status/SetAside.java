package io.systole.admin.status;

import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A configuration that this node gave up for that of another partition, and saved in a file. The
 * record describes the first such configuration that no administrator has dismissed.
 *
 * @param count the number of such configurations
 * @param difference the changes from the present configuration to the saved one
 */
public record SetAside(int count, Optional<String> file, ConfigurationDiff difference) {

  public static SetAside of(Session session) throws AdminException {
    ClusterClient cluster = session.cluster();
    Element answer = cluster.query(Element.of("aside"));
    Element present = cluster.query("");
    return new SetAside(
        Integer.parseInt(answer.attribute("count", "0")),
        answer.attribute("file"),
        ConfigurationDiff.between(present, answer.child("cib").orElse(present)));
  }

  /** Renames the saved file so that the status stops reporting it. Returns the new path. */
  public Optional<String> dismiss(Session session) throws AdminException {
    if (file.isEmpty()) {
      return Optional.empty();
    }
    String name = String.valueOf(Path.of(file.get()).getFileName());
    return session.cluster().query(Element.of("dismiss-aside", "name", name)).attribute("file");
  }
}

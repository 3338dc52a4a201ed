package io.systole.admin.status;

import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The first of the configurations that this node has set aside, and that nobody has dismissed.
 *
 * @param count how many there are
 * @param difference from the present configuration to that one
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

  /** Takes the configuration out of the status, and returns its new file. */
  public Optional<String> dismiss(Session session) throws AdminException {
    if (file.isEmpty()) {
      return Optional.empty();
    }
    String name = String.valueOf(Path.of(file.get()).getFileName());
    return session.cluster().query(Element.of("dismiss-aside", "name", name)).attribute("file");
  }
}

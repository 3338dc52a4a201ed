package io.systole.daemons;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.CibException;
import io.systole.cluster.corosync.CorosyncEngine;
import io.systole.cluster.ring.RingClassPreloader;
import io.systole.daemons.executor.ExecutorRole;
import io.systole.daemons.messaging.EngineClassPreloader;
import io.systole.daemons.supervisor.ProcessLayout;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.fencing.FencingRefusal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.nio.file.Path;

/**
 * The main class for creating the daemons' class archive. It loads the classes that a node with
 * Corosync needs, and then runs {@link Systoled}.
 */
public final class DaemonClassPreloader {

  private DaemonClassPreloader() {}

  public static void main(String[] arguments)
      throws CibException, ConfigurationException, XmlException {
    var _ = NodeConfiguration.read(Path.of(System.getProperty("systole.training.corosync")));
    if (ImmutableSet.of(ProcessLayout.CORE, ExecutorRole.NAME).contains(arguments[0])) {
      CorosyncEngine.load();
      EngineClassPreloader.load();
      RingClassPreloader.run(arguments[0].equals(ProcessLayout.CORE));
    }
    if (arguments[0].equals(ProcessLayout.CORE)) {
      // Load the classes that a node needs when it has a stored CIB and joins a running cluster.
      var _ = Xml.parse(Xml.writeIndented(Element.of("cib")));
      var _ = FencingRefusal.values();
      var _ = FailoverClassPreloader.run();
    }
    Systoled.main(arguments);
  }
}

package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.InstallationPaths;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster comes to rest after a resource or a node was deleted. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("lab")
final class DeletionTest {
  private static final String SCRIPT =
      """
      export SYSTOLE_CONFIG="$0" PATH="$1/bin:$PATH"
      gone='<primitive id="gone" class="ocf" provider="systole" type="Dummy"/>'
      cibadmin --create -o resources -X "$gone"
      crm_resource --wait --timeout 60s
      crm_resource -r gone --meta -p target-role -v Stopped
      crm_resource --wait --timeout 60s
      cibadmin --delete -o resources -X "$gone"
      crm_resource --wait --timeout 60s
      [ "$(cibadmin --query | grep -c 'id="gone"')" = 0 ]
      [ "$(crmadmin -q -S "$(crmadmin -q -D)")" = S_IDLE ]

      [ "$(crm_node -N "$(crm_node -i)")" = node1 ]
      crm_node --force --remove node3 2>&1 | grep 'may still run'
      systole node stop --config "$2"
      crm_resource --wait --timeout 60s
      crm_node --force --remove node3
      crm_resource --wait --timeout 60s
      [ "$(cibadmin --query | grep -c 'uname="node3"')" = 0 ]
      """;

  @Test
  void nothingOfThemIsLeft() throws Exception {
    try (RealCluster cluster = RealCluster.started()) {
      LocalNode node = cluster.nodes().getFirst();
      Process shell =
          new ProcessBuilder(
                  "sh",
                  "-exc",
                  SCRIPT,
                  node.configuration().toString(),
                  InstallationPaths.home().toString(),
                  cluster.nodes().getLast().configuration().toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, shell.waitFor(), output);
    }
  }
}

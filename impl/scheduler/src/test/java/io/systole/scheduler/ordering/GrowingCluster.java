package io.systole.scheduler.ordering;

import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Constraints;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A cluster of any size: primitives in chains of three, each after and with the one before it.
 *
 * @param running whether all has been found and started already, else nothing is known
 * @param grouped whether each chain is followed by a group of three
 */
record GrowingCluster(int nodes, int resources, boolean running, boolean grouped) {

  private static final int CHAIN = 3;

  Element cib() {
    String[] names = IntStream.range(0, nodes).mapToObj(n -> "node" + n).toArray(String[]::new);
    CibBuilder cib = CibBuilder.nodes(names).fencing();
    for (int r = 0; r < resources; r++) {
      String id = "r" + r;
      boolean group = grouped && r % CHAIN == CHAIN - 1;
      List<String> ids = group ? List.of(id + "m0", id + "m1", id + "m2") : List.of(id);
      String[] primitives = ids.stream().map(Resources::primitive).toArray(String[]::new);
      cib.resources(group ? Resources.group(id, primitives) : primitives[0]);
      if (r % CHAIN != 0) {
        String first = "r" + (r - 1);
        cib.constraints(Constraints.order(first, id), Constraints.with(id, first));
      }
      for (int n = 0; running && n < nodes; n++) {
        for (String primitive : ids) {
          cib.ran(names[n], primitive, (r / CHAIN) % nodes == n ? "start=0" : "monitor=7");
        }
      }
    }
    return cib.build();
  }
}

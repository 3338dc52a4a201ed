package io.systole.bench;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.EditResult;
import io.systole.cib.PatchCodec;
import io.systole.cib.Patchset;
import io.systole.scheduler.Planner;
import io.systole.scheduler.Scheduler;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** From a changed attribute in the controller's CIB to the graph: by a patchset, and whole. */
final class Replanning {

  private static final long NOW = 1_790_000_000L;
  private static final int CHANGES = 12;

  private Replanning() {}

  /** A sentence with the medians of the later half of the changes. */
  static String measure(Workload workload) throws IOException, XmlException, CibException {
    Cib sent = Cib.of(Xml.parse(Files.readAllBytes(workload.inputs().getFirst()), XmlLimits.FILE));
    Cib kept = Cib.of(overTheWire(sent.root()));
    Planner planner = new Planner();
    List<Double> patched = new ArrayList<>();
    List<Double> whole = new ArrayList<>();
    for (int i = 0; i < CHANGES; i++) {
      Cib changed = withAttribute(sent, i);
      long begun = System.nanoTime();
      Element diff = overTheWire(PatchCodec.write(Patchset.between(sent, changed)));
      if (!(PatchCodec.read(diff).applyTo(kept) instanceof EditResult.Applied(Cib after, var _))
          || !after.digest().equals(changed.digest())) {
        throw new IllegalStateException("the patchset does not fit");
      }
      Element graph = planner.plan(after.root(), NOW).graph().toXml();
      long between = System.nanoTime();
      if (!graph.equals(Scheduler.schedule(overTheWire(changed.root()), NOW).graphXml())) {
        throw new IllegalStateException("the graphs differ");
      }
      patched.add((between - begun) / 1e9);
      whole.add((System.nanoTime() - between) / 1e9);
      sent = changed;
      kept = after;
    }
    return String.format(
        Locale.ROOT,
        "%nOne changed attribute in %s, from the controller's CIB to the graph:%n"
            + "%.2f s by a patchset, %.2f s with the whole CIB (medians of elapsed time).%n",
        workload.name(),
        Samples.of(patched.subList(CHANGES / 2, CHANGES)).median(),
        Samples.of(whole.subList(CHANGES / 2, CHANGES)).median());
  }

  private static Element overTheWire(Element message) throws XmlException {
    return Xml.parse(Xml.write(message).getBytes(StandardCharsets.UTF_8), XmlLimits.FILE);
  }

  private static Cib withAttribute(Cib cib, int value) throws CibException {
    Element pair = Element.of("nvpair", "id", "load", "name", "load", "value", "" + value);
    Element attributes =
        Element.of("transient_attributes", "id", "load-of-node")
            .plus(Element.of("instance_attributes", "id", "load-set").plus(pair));
    Element status = cib.root().child("status").orElseThrow();
    Element node =
        status.children().getFirst().withoutChildren(child -> child.id().equals(attributes.id()));
    return Cib.of(
        cib.root()
            .withoutChildren(child -> child.is("status"))
            .plus(status.withChild(0, node.plus(attributes))));
  }
}

package io.systole.bench;

import com.google.common.collect.Iterables;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.scheduler.CachingPlanner;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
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
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** From a change in the controller's CIB to the graph: by a patchset, and with the whole CIB. */
final class Replanning {

  private static final long NOW = 1_790_000_000L;

  /** Of each kind. The later half counts. */
  private static final int CHANGES = 60;

  private final Cib atRest;
  private final CachingPlanner planner = new CachingPlanner();
  private final List<Double> whole = new ArrayList<>();
  private Cib sent;
  private Cib kept;

  @FunctionalInterface
  private interface Change {
    Element of(Element nodeState, int number);
  }

  private Replanning(Cib atRest) throws XmlException, CibException {
    this.atRest = atRest;
    this.sent = atRest;
    this.kept = Cib.of(overTheWire(atRest.root()));
  }

  /** A table for a cluster in which everything runs. */
  static String measure(Workload workload) throws IOException, XmlException, CibException {
    byte[] input = Files.readAllBytes(workload.inputs().getFirst());
    Replanning cluster = new Replanning(Cib.of(Xml.parse(input, XmlLimits.FILE)));
    return "\nFrom a change in the controller's CIB to the graph, in "
        + workload.name()
        + ":\n\n| change | elapsed, ms | min to max |\n| --- | --- | --- |\n"
        + row("one attribute, by a patchset", cluster.patched(Replanning::withAttribute))
        + row("one failed monitor, by a patchset", cluster.patched(Replanning::withFailure))
        + row("either, with the whole CIB", Samples.of(cluster.whole));
  }

  private static String row(String change, Samples seconds) {
    return String.format(
        Locale.ROOT,
        "| %s | %.0f | %.0f to %.0f |%n",
        change,
        1e3 * seconds.median(),
        1e3 * seconds.least(),
        1e3 * seconds.most());
  }

  private Samples patched(Change change) throws XmlException, CibException {
    List<Double> seconds = new ArrayList<>();
    Element graph = Element.of("transition_graph");
    for (int i = 0; i < CHANGES; i++) {
      Cib changed = onFirstNode(change, i);
      long begun = System.nanoTime();
      graph = replan(changed);
      seconds.add((System.nanoTime() - begun) / 1e9);
    }
    long begun = System.nanoTime();
    if (!graph.equals(Plan.of(overTheWire(sent.root()), NOW, Origin.LIVE).graph().toXml())) {
      throw new IllegalStateException("the graphs differ");
    }
    whole.add((System.nanoTime() - begun) / 1e9);
    return Samples.of(seconds.subList(CHANGES / 2, CHANGES));
  }

  private Element replan(Cib changed) throws XmlException, CibException {
    Element diff = overTheWire(PatchCodec.write(Patchset.between(sent, changed)));
    if (!(PatchCodec.read(diff).applyTo(kept) instanceof EditResult.Applied(Cib after, var _))
        || !after.digest().equals(changed.digest())) {
      throw new IllegalStateException("the patchset does not fit");
    }
    sent = changed;
    kept = after;
    return planner.plan(after.root(), NOW).graph().toXml();
  }

  private static Element overTheWire(Element message) throws XmlException {
    return Xml.parse(Xml.write(message).getBytes(StandardCharsets.UTF_8), XmlLimits.FILE);
  }

  private Cib onFirstNode(Change change, int number) throws CibException {
    return Cib.of(
        changed(
            atRest.root(),
            "status",
            status -> changed(status, "node_state", node -> change.of(node, number))));
  }

  private static Element withAttribute(Element node, int value) {
    Element pair = Element.of("nvpair", "id", "load", "name", "load", "value", "" + value);
    return node.plus(
        Element.of("transient_attributes", "id", "load-of-node")
            .plus(Element.of("instance_attributes", "id", "load-set").plus(pair)));
  }

  private static Element withFailure(Element node, int number) {
    return changed(
        node, "lrm", lrm -> changed(lrm, "lrm_resources", all -> withFailedMonitor(all, number)));
  }

  /** Each time another resource fails. One that runs has a start and a monitor in its history. */
  private static Element withFailedMonitor(Element histories, int number) {
    int[] running =
        IntStream.range(0, histories.children().size())
            .filter(i -> histories.children().get(i).children().size() == 2)
            .toArray();
    int place = running[number % running.length];
    Element history = histories.children().get(place);
    Element failure =
        history
            .children()
            .getLast()
            .with("id", history.id() + "_last_failure_0")
            .with("call-id", "1000000")
            .with("rc-code", "1");
    return histories.withChild(place, history.plus(failure));
  }

  /** With its first child of that name changed. */
  private static Element changed(Element parent, String name, UnaryOperator<Element> change) {
    int place = Iterables.indexOf(parent.children(), child -> child.is(name));
    return parent.withChild(place, change.apply(parent.children().get(place)));
  }
}

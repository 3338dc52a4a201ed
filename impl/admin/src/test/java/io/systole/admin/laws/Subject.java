package io.systole.admin.laws;

import com.google.common.collect.Lists;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.SavedCib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.state.Node;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.ShortXml;
import io.systole.testing.cibs.Suites;
import io.systole.testing.seeds.Cases;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A CIB with drawn actions. The same name and {@code -Dsystole.seed} give the same ones. */
record Subject(String name, Element cib, Deeds deeds, Random random) {

  static Stream<Subject> drawn(int count) {
    return IntStream.range(0, count)
        .mapToObj(at -> "drawn-" + at)
        .filter(Subject::isChosen)
        .flatMap(name -> of(name, Generators.ELABORATE.draw(random(name).nextLong())));
  }

  /** One of so many CIBs of the regression suite. */
  static Stream<Subject> ofSuite(int every) throws IOException {
    return Lists.partition(Suites.cibs(), every).stream()
        .map(List::getFirst)
        .filter(file -> isChosen(file.getFileName().toString()))
        .flatMap(file -> {
          try {
            return of(
                file.getFileName().toString(),
                InMemoryCibUpgrade.of(SavedCib.read(file.toString())).without("execution-date"));
          } catch (AdminException e) {
            throw new AssertionError(e);
          }
        });
  }

  /**
   * The command that repeats a failure on this CIB. It ends its line.
   *
   * @param deed the only action to check, or empty
   */
  String again(String deed) {
    String properties =
        "-Dsystole.all=true -Dsystole.seed=" + Seeds.FIRST + " -Dsystole.only=" + name;
    String action = deed.isEmpty() ? "" : " -Dsystole.actions=" + deed.replaceAll("\\W", ".");
    return "(%s, %s); %s\n".formatted(deeds.id(), deeds.node(), Cases.again(properties + action));
  }

  /** Whether {@code -Dsystole.only} has chosen some CIBs. A law then demands no variety. */
  static boolean isNarrowed() {
    return System.getProperty("systole.only") != null;
  }

  private static boolean isChosen(String name) {
    return name.matches(System.getProperty("systole.only", ".*"));
  }

  private static Random random(String name) {
    return new Random(new SplittableRandom(Seeds.FIRST * 31 + name.hashCode()).nextLong());
  }

  /** Three of four clusters are at rest. A CIB without a resource or node has no actions. */
  private static Stream<Subject> of(String name, Element given) {
    Random random = random(name);
    SimulatedCluster cluster = new SimulatedCluster(given);
    List<String> ids = CibFragments.resourceIds(given);
    List<String> nodes =
        cluster.state().nodes().stream().filter(Node::isMember).limit(3).map(Node::name).toList();
    if (ids.isEmpty() || nodes.isEmpty()) {
      return Stream.empty();
    }
    String id = ids.get(random.nextInt(ids.size()));
    String other = ids.get(random.nextInt(ids.size()));
    String top = CibFragments.path(given, id).getFirst().id();
    String lists =
        switch (random.nextInt(3)) {
          case 0 -> ShortXml.acls("write /cib", "deny //nvpair[@name='password']");
          case 1 -> ShortXml.acls("write /cib", "deny //resources//*[@id='" + other + "']");
          default ->
              ShortXml.acls(
                  "write " + top, "write //constraints", "write //nodes", "read /cib/status");
        };
    cluster.interfere(new CibEdit.Replace("acls", ShortXml.xml(lists)));
    cluster.interfere(
        new CibEdit.Delete("crm_config", Element.of("nvpair", "name", "enable-acl")),
        new CibEdit.Create(
            "crm_config",
            ShortXml.xml(
                "<options id='lists'><nvpair id='lists-on' name='enable-acl' value='true'/></options>")));
    Element cib = (random.nextInt(4) > 0 ? cluster.atRest() : cluster).root();
    return Stream.of(
        new Subject(
            name, cib, new Deeds(cib, id, nodes.get(random.nextInt(nodes.size())), other), random));
  }
}

package io.systole.tools.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.ObjectArrays;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import io.systole.admin.cib.SavedCib;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.values.Score;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.testing.cibs.Suites;
import io.systole.tools.Invocation;
import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.simulate.CrmSimulate;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both families of commands report the same facts about the CIBs of the regression suite. */
@Tag("slow")
final class SameFactsTest {

  /** A DC plans these otherwise. The scheduler's live-differences.txt has the reasons. */
  private static final ImmutableList<String> PLANNED_OTHERWISE =
      ImmutableList.of(
          "colocation-influence.xml, steps",
          "failcount-block.xml, steps",
          "group-dependents.xml, steps",
          "load-stopped-loop-2.xml, steps",
          "load-stopped-loop.xml, steps",
          "migrate-1.xml, steps");

  private final List<String> differences = new ArrayList<>();
  private final Multiset<String> compared = TreeMultiset.create();
  private Path cib = Path.of("unset");

  @Test
  void onEachCib() throws Exception {
    for (Path file : Suites.cibs()) {
      cib = file;
      Element monitor = Xml.parse(pacemaker("crm_mon", "--output-as=xml", "--inactive"));
      if (monitor.child("nodes").isEmpty()) {
        continue; // Pacemaker's commands refuse a CIB that is invalid by its schema.
      }
      Json status = systole("status");
      nodes(monitor);
      resources(monitor);
      restrictions(status, monitor);
      failures(status, monitor);
      // Only systole plans for the time after the running operations.
      if (!RunningOperations.any(SavedCib.read(file.toString()))) {
        plan();
      }
    }
    assertEquals(
        PLANNED_OTHERWISE,
        differences.stream().map(one -> one.substring(0, one.indexOf(':'))).toList(),
        () -> String.join("\n", differences));
    for (String question :
        List.of(
            "nodes", "active", "located", "bans", "tickets", "failures", "fail count", "steps")) {
      assertTrue(compared.count(question) >= 20, compared::toString);
    }
  }

  private void nodes(Element monitor) throws Exception {
    same(
        "nodes",
        facts(systole("node", "list"), "nodes", "name", "online"),
        facts(monitor.child("nodes").orElseThrow().children("node").stream(), "name", "online"));
  }

  private void resources(Element monitor) throws Exception {
    List<Json> resources = items(systole("resource", "list"), "resources");
    Set<String> ids = new TreeSet<>();
    Set<String> ours = new TreeSet<>();
    for (Json resource : resources) {
      ids.add(text(resource, "id"));
      places(resource).forEach(node -> ours.add(text(resource, "id") + " " + node));
    }
    Set<String> online =
        monitor.child("nodes").orElseThrow().children("node").stream()
            .filter(node -> node.attribute("online", "").equals("true"))
            .map(node -> node.attribute("name", ""))
            .collect(Collectors.toSet());
    Set<String> theirs = new TreeSet<>();
    // Only crm_mon lists removed resources, the parts of bundles, and what ran on a lost node.
    monitor
        .child("resources")
        .orElseThrow()
        .descendants()
        .filter(one -> one.is("resource") && ids.contains(plain(one.id())))
        .forEach(one ->
            one.children("node").stream()
                .map(node -> node.attribute("name", ""))
                .filter(online::contains)
                .forEach(node -> theirs.add(plain(one.id()) + " " + node)));
    same("active", ours, theirs);
    for (Json resource : Iterables.limit(resources, 1)) {
      Element located =
          Xml.parse(
              pacemaker("crm_resource", "--locate", "-r", text(resource, "id"), "--output-as=xml"));
      same(
          "located",
          places(resource),
          located
              .descendants()
              .filter(one -> one.is("node"))
              .map(Element::text)
              .filter(online::contains)
              .collect(Collectors.toSet()));
    }
  }

  private void restrictions(Json status, Element monitor) {
    same(
        "bans",
        facts(status, "bans", "constraint", "node", "score"),
        facts(section(monitor, "bans"), "id", "node", "weight"));
    same(
        "tickets",
        facts(status, "tickets", "id", "granted", "standby"),
        facts(
            section(monitor, "tickets")
                .map(
                    one -> one.with("granted", "" + one.attribute("status", "").equals("granted"))),
            "id",
            "granted",
            "standby"));
  }

  private void failures(Json status, Element monitor) {
    // crm_mon hides a probe that finds a resource unusable on only some nodes.
    Predicate<String> always = fact -> !fact.endsWith(" 2") && !fact.endsWith(" 5");
    same(
        "failures",
        Sets.filter(facts(get(status, "cluster"), "failures", "node", "returnCode"), always::test),
        Sets.filter(facts(section(monitor, "failures"), "node", "exitcode"), always::test));
    for (Json count : items(status, "failCounts")) {
      String theirs =
          pacemaker(
              "crm_failcount", "-Gq", "-r", text(count, "resource"), "-N", text(count, "node"));
      same(
          "fail count",
          Set.of(Score.text(Integer.parseInt(text(count, "count")))),
          Set.of(theirs.strip()));
    }
  }

  private void plan() throws Exception {
    Set<String> ours = new TreeSet<>();
    for (Json step : items(systole("plan", "--cib", cib.toString()), "dueAnyway")) {
      String kind = text(step, "kind").toLowerCase(Locale.ROOT);
      ours.add(kind.equals("fence") ? kind : kind + " " + text(step, "resource"));
    }
    String output =
        printed(terminal ->
            new CrmSimulate(terminal).run(List.of("-Rx", cib.toString(), "--output-as=xml")));
    same(
        "steps",
        ours,
        section(Xml.parse(output), "actions")
            .map(one ->
                one.is("node_action")
                    ? "fence"
                    : one.attribute("action", "").replace("-", "")
                        + " "
                        + one.attribute("resource", ""))
            .collect(Collectors.toSet()));
  }

  private void same(String question, Set<String> ours, Set<String> theirs) {
    compared.add(question, ours.size());
    if (!ours.equals(theirs)) {
      differences.add(
          "%s, %s: only systole %s, only the other %s"
              .formatted(
                  cib.getFileName(),
                  question,
                  Sets.difference(ours, theirs),
                  Sets.difference(theirs, ours)));
    }
  }

  private String environment(String name) {
    return name.equals("CIB_file") ? cib.toString() : "";
  }

  private Json systole(String... words) throws Exception {
    String[] args = ObjectArrays.concat(words, "--output-as=json");
    Invocation.Answer answer = Invocation.answer(this::environment, args);
    assertEquals(ExitCode.OK, answer.code(), () -> cib + ": " + answer.text());
    return get(Json.parse(answer.text()), "result");
  }

  private String pacemaker(String... words) {
    return printed(terminal ->
        new PacemakerCommands(PacemakerCommands.all(), terminal, this::environment)
            .run(List.of(words)));
  }

  private static String printed(Consumer<Terminal> command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    command.accept(
        new Terminal(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(PrintStream.nullOutputStream()),
            false));
    return out.toString(StandardCharsets.UTF_8);
  }

  private static String plain(String instance) {
    return instance.replaceFirst(":\\d+$", "");
  }

  /** Pacemaker counts a starting resource as active. */
  private static Set<String> places(Json resource) {
    Set<String> nodes = new TreeSet<>(((Json.Members) get(resource, "active")).members().keySet());
    items(resource, "underWay").stream()
        .filter(one -> text(one, "activity").equals("STARTING"))
        .forEach(one -> nodes.add(text(one, "node")));
    return nodes;
  }

  private static Stream<Element> section(Element result, String name) {
    return result.child(name).stream().flatMap(section -> section.children().stream());
  }

  private static Set<String> facts(Stream<Element> elements, String... names) {
    return elements
        .map(one ->
            Stream.of(names).map(name -> one.attribute(name, "")).collect(Collectors.joining(" ")))
        .collect(Collectors.toSet());
  }

  private static Set<String> facts(Json object, String list, String... names) {
    return items(object, list).stream()
        .map(one -> Stream.of(names).map(name -> text(one, name)).collect(Collectors.joining(" ")))
        .collect(Collectors.toSet());
  }

  private static Json get(Json object, String name) {
    return ((Json.Members) object).get(name);
  }

  private static List<Json> items(Json object, String name) {
    return ((Json.Items) get(object, name)).items();
  }

  private static String text(Json object, String name) {
    return get(object, name) instanceof Json.Text text
        ? text.value()
        : CanonicalJson.json(get(object, name));
  }
}

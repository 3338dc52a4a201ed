package io.systole.admin.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Preview;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.plan.Step;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.settings.Setting;
import io.systole.cib.CibException;
import io.systole.cib.options.SetKind;
import io.systole.cib.secrets.SecretNames;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks promise 10 for actions on one CIB. */
final class Laws {

  private final Element cib;
  private final Element earlier;
  private final Map<Facts.Key, String> facts;
  private final Multiset<String> counts;

  /**
   * @param counts receives the fate of each action
   */
  Laws(Deeds deeds, Multiset<String> counts) throws CibException, AdminException {
    this.cib = deeds.cib();
    this.earlier = deeds.earlier();
    this.facts = Facts.of(cib);
    this.counts = counts;
  }

  void check(Deed deed, boolean restricted) throws CibException {
    SimulatedCluster plain = new LawCluster(cib, earlier);
    SimulatedCluster cluster = restricted ? plain.asAlice() : plain;
    Element before = cluster.root();
    Preview preview;
    try {
      preview = cluster.apply(deed.action()).preview().orElseThrow();
    } catch (AdminException refusal) {
      counts.add("refused as " + refusal.kind());
      // The cluster words a denial by the user's part of the CIB, which may look invalid.
      assertTrue(
          refusal.kind() != AdminException.Kind.CONFIGURATION
              || restricted
              || refusal.getMessage().matches(".*(a loop|no fence device|with this interval).*"),
          "the edit is invalid: " + refusal.getMessage());
      assertTrue(
          before.equals(cluster.root()), "a refusal has left a change: " + refusal.getMessage());
      return;
    }
    counts.add(deed.text() + (restricted ? " restricted" : ""));
    if (!before.child("status").equals(cluster.root().child("status"))
        && cluster.operations().isEmpty()) {
      cluster.settle();
    }
    followsPreview(preview, cluster.operations());
    hasOnlyItsEffect(deed, cluster);
    if (!deed.isIdempotent()) {
      return;
    }
    try {
      Element once = cluster.cib().query("").child("configuration").orElseThrow();
      assertTrue(
          Optional.of(once)
              .equals(
                  Changes.onCopy(cluster, cluster.cib().query(""), deed.action())
                      .child("configuration")),
          "a repetition has changed more");
    } catch (AdminException refusal) {
      counts.add("repetition refused");
    }
  }

  /** The reader of settings agrees with the scheduler. */
  void checkReader(String id) {
    for (Setting setting :
        new EffectiveSettings(cib, Instant.now().getEpochSecond())
            .ofResource(id, SetKind.PARAMETERS)) {
      facts.forEach((key, value) -> {
        if (key.owner().equals(id)
            && key.kind().equals("parameter")
            && key.name().equals(setting.name())
            && !key.where().endsWith("later")
            && (setting.nodes().isEmpty() || setting.nodes().contains(key.where()))) {
          assertEquals(value, setting.value(), key::toString);
        }
      });
    }
  }

  private static void followsPreview(Preview preview, List<String> performed) {
    List<Step> shown =
        Stream.concat(preview.plan().caused().stream(), preview.plan().dueAnyway().stream())
            .toList();
    for (String operation : performed) {
      assertTrue(
          shown.stream().flatMap(Laws::operations).anyMatch(operation::matches),
          () ->
              "not in the preview: "
                  + operation
                  + " "
                  + shown.stream()
                      .map(Step::text)
                      .filter(text -> text.contains(Splitter.on(' ').splitToList(operation).get(1)))
                      .toList());
    }
    for (Step step : preview.plan().caused()) {
      // A fencing stands for the stops and demotions on its node.
      boolean fenced = shown.stream().anyMatch(one -> one.kind() == Step.Kind.FENCE);
      operations(step)
          .filter(one ->
              !step.blocked()
                  && (one.matches("(start|promote) .*") || (step.interrupts() && !fenced)))
          .forEach(one ->
              assertTrue(
                  performed.stream().anyMatch(done -> done.matches(one)),
                  () -> "not performed: " + one + " of " + step.text()));
    }
  }

  /** Patterns of the operations of a step. One that is active on several nodes stops on all. */
  private static Stream<String> operations(Step step) {
    String id =
        ActivePrimitives.configuredId(step.resource()).replace(SecretNames.HIDDEN, ".*") + " ";
    String to = id + step.to().orElse("").replace(SecretNames.HIDDEN, ".*");
    String tasks =
        switch (step.kind()) {
          case START -> "start";
          case STOP, MIGRATE -> "demote stop";
          case MOVE, RESTART, RECOVER -> "demote stop start promote";
          case PROMOTE -> step.role() == Role.STOPPED ? "start promote" : "promote";
          case DEMOTE -> "demote";
          case REPROMOTE -> "demote promote";
          case RELOAD -> step.role() == step.nextRole() ? "" : "demote promote";
          case FENCE -> "";
        };
    return Splitter.on(' ')
        .omitEmptyStrings()
        .splitToStream(tasks)
        .filter(task -> !task.equals("demote") || step.role() == Role.PROMOTED)
        .filter(task -> !task.equals("promote") || step.nextRole() == Role.PROMOTED)
        .map(task -> task + " " + (task.matches("start|promote") ? to : id + ".*"));
  }

  private void hasOnlyItsEffect(Deed deed, SimulatedCluster cluster) throws CibException {
    Map<Facts.Key, String> after = Facts.of(cluster.root());
    assertTrue(deed.effect().holds(cluster, after), "the effect is missing");
    Map<Facts.Key, String> expected = new HashMap<>();
    facts.forEach((key, value) ->
        expected.put(
            new Facts.Key(
                key.kind().equals("attribute")
                    ? key.owner()
                    : deed.renamed().getOrDefault(key.owner(), key.owner()),
                key.kind(),
                key.name(),
                key.where()),
            key.kind().equals("meta") && key.name().equals("container")
                ? deed.renamed().getOrDefault(value, value)
                : value));
    for (Facts.Key key : Sets.union(expected.keySet(), after.keySet())) {
      assertTrue(
          Objects.equals(expected.get(key), after.get(key)) || deed.names().test(key),
          () -> "side effect: " + key + ": " + expected.get(key) + " -> " + after.get(key));
    }
  }
}

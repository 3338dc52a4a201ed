package io.systole.cib.check;

import static com.google.common.base.Strings.lenientFormat;
import static io.systole.cib.options.OperationOption.FAIL_ESCALATION;
import static io.systole.cib.options.OperationOption.MAX_FAIL_IGNORE;
import static io.systole.cib.options.OperationOption.MAX_FAIL_RESTART;
import static io.systole.cib.options.OperationOption.ON_FAIL;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.Finding;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FailurePolicy;
import io.systole.cib.options.OperationOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.OperationOptions;
import io.systole.cib.resources.RemoteConnections;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks {@link FailurePolicy} options, also for conflicts with options such as on-fail. */
final class FailureOptionChecks {

  private final Supplier<ResolvedConfiguration> configuration;
  private final List<Finding> findings;
  private final boolean used;

  FailureOptionChecks(Element cib, List<Finding> findings) {
    this.configuration = Suppliers.memoize(() -> ResolvedConfiguration.of(cib, 0));
    this.findings = findings;
    this.used =
        cib.child("configuration").stream()
            .flatMap(Element::descendants)
            .anyMatch(FailureOptionChecks::isOfOurs);
  }

  void check(TreeCursor place) {
    Element element = place.element();
    if (!used) {
      return;
    }
    if (element.is("op")) {
      operation(place, element.attribute("name", ""), OperationOptions.interval(element));
    } else if (element.is("meta_attributes") && place.isIn("op_defaults")) {
      defaults(place);
    } else if (element.is("primitive")) {
      primitive(place, configuration.get().references().withTemplate(element));
    }
  }

  private static boolean isOfOurs(Element element) {
    String name = element.attribute("name", "");
    return name.equals(ResourceOption.HOLD_FAILED_PRIMARY.word())
        || FailurePolicy.OPTIONS.stream()
            .anyMatch(one -> name.equals(one.word()) || element.has(one.word()));
  }

  private void operation(TreeCursor place, String task, long interval) {
    Map<String, String> own = new LinkedHashMap<>(place.element().attributes());
    AttributeSets sets = configuration.get().sets();
    sets.sets(place.element(), SetKind.OPTIONS)
        .forEach(set -> sets.values(set).forEach(own::putIfAbsent));
    FailurePolicy policy = new FailurePolicy(task, interval, OptionValues.of(own));
    possible(place, policy);
    OptionValues options = policy.options();
    String onFail = options.choice(ON_FAIL).replace("migrate", "ban");
    policy
        .escalation()
        .filter(value -> !onFail.isEmpty() && !onFail.equals("restart") && !onFail.equals(value))
        .ifPresent(value ->
            findings.add(
                place.error(
                    lenientFormat(
                        "fail-escalation=%s contradicts on-fail=%s", value, options.text(ON_FAIL)),
                    "remove on-fail")));
    if (Task.of(task) == Task.MONITOR
        && options.number(MAX_FAIL_IGNORE) > 0
        && onFail.matches("ignore|nothing")) {
      findings.add(
          place.warning(
              "on-fail=ignore also ignores the failures after those of max-fail-ignore",
              "remove one of the two"));
    }
  }

  /**
   * Checks a set of {@code op_defaults} whose rule names an operation, such as {@code stop}. A set
   * for all operations needs no check, since each operation ignores options that it does not
   * support.
   */
  private void defaults(TreeCursor place) {
    Map<String, String> values = new LinkedHashMap<>(ImmutableMap.of("role", "promoted"));
    values.putAll(configuration.get().sets().values(place.element()));
    place
        .element()
        .descendants()
        .filter(one -> one.is("op_expression"))
        .map(one -> one.attribute("name", ""))
        .distinct()
        .map(task ->
            new FailurePolicy(task, Task.of(task) == Task.MONITOR ? 1 : 0, OptionValues.of(values)))
        .forEach(policy -> possible(place, policy));
  }

  private void possible(TreeCursor place, FailurePolicy policy) {
    OptionValues options = policy.options();
    String task = policy.operation();
    if (Task.of(task) != Task.MONITOR && options.number(MAX_FAIL_IGNORE) > 0) {
      findings.add(
          place.error(
              "max-fail-ignore is for a monitor only: after an ignored failure of "
                  + task
                  + " the resource might run twice",
              "remove it; max-fail-restart tries a start, stop, promotion or demotion again"));
    }
    for (OperationOption option : List.of(MAX_FAIL_RESTART, FAIL_ESCALATION)) {
      if (!policy.mayEscalate() && options.usable(option).isPresent()) {
        findings.add(
            place.warning(
                option.word()
                    + " has no effect here: it is for a recurring monitor, a start, a stop, a"
                    + " promotion and a demotion",
                "remove it"));
      }
    }
    if (policy.mayEscalate()
        && options.usable(FAIL_ESCALATION).isPresent()
        && policy.escalation().isEmpty()) {
      findings.add(
          place.error(
              lenientFormat(
                  "fail-escalation=%s is not possible after this %s",
                  options.text(FAIL_ESCALATION), task),
              Task.of(task) == Task.STOP
                  ? "write fence or block, since the resource may still run"
                  : "demote is for a promotion, and for the monitor of the promoted role"));
    }
    if (policy.intervalMillis() == 0
        && policy.mayEscalate()
        && options.number(MAX_FAIL_RESTART) > FailurePolicy.MAX_TRIES) {
      findings.add(
          place.warning(
              lenientFormat("a %s has at most %s further tries", task, FailurePolicy.MAX_TRIES),
              "lower max-fail-restart"));
    }
  }

  private void primitive(TreeCursor place, Element primitive) {
    OptionValues options = options(place, primitive);
    boolean holds = options.flag(ResourceOption.HOLD_FAILED_PRIMARY);
    if (holds && place.isIn("bundle")) {
      findings.add(
          place.warning("hold-failed-primary has no effect in a bundle", "remove it there"));
    }
    for (Element op : configuration.get().references().operations(primitive)) {
      String task = op.attribute("name", "");
      FailurePolicy policy =
          OperationOptions.policy(
              configuration.get(), primitive, task, OperationOptions.interval(op));
      Optional<String> contradiction =
          RemoteConnections.isConnection(primitive)
              ? Optional.of("the connection to a remote node has only on-fail")
                  .filter(
                      _ -> op.descendants().anyMatch(FailureOptionChecks::isOfOurs) || isOfOurs(op))
              : contradiction(policy, options, holds);
      contradiction.ifPresent(text ->
          findings.add(place.warning("'" + op.id() + "': " + text, "change one of these options")));
    }
  }

  private Optional<String> contradiction(
      FailurePolicy policy, OptionValues resource, boolean holds) {
    long threshold = resource.number(ResourceOption.MIGRATION_THRESHOLD);
    OptionValues cluster = configuration.get().options();
    if (threshold > 0 && threshold <= policy.restarts() && policy.restarts() < Score.INFINITY) {
      return Optional.of(
          lenientFormat(
              "migration-threshold=%s moves the resource before max-fail-restart=%s is used up",
              threshold, policy.restarts()));
    }
    if (policy.escalation().equals(Optional.of("fence"))
        && !cluster.flag(ClusterOption.FENCING_ENABLED)) {
      return Optional.of("fail-escalation=fence cannot fence, because fencing is disabled");
    }
    if (policy.task() == Task.START
        && policy.isLimited()
        && policy.onFail(1).equals("migrate")
        && !cluster.flag(ClusterOption.START_FAILURE_IS_FATAL)) {
      return Optional.of(
          "after the tries of max-fail-restart the node is banned, despite"
              + " start-failure-is-fatal=false");
    }
    boolean promoted = policy.options().choice(OperationOption.ROLE).matches("promoted|master");
    return holds && promoted && (policy.restarts() > 0 || policy.onFail(1).equals("demote"))
        ? Optional.of(
            "hold-failed-primary keeps the instance stopped after its first failure, so it is"
                + " neither restarted nor left unpromoted")
        : Optional.empty();
  }

  private OptionValues options(TreeCursor place, Element primitive) {
    Map<String, String> options = ImmutableMap.of();
    for (Element around : place.path()) {
      if (around.name().matches("clone|master|group|bundle|primitive")) {
        options =
            configuration
                .get()
                .resourceOptions()
                .options(
                    around.is("primitive") ? primitive : around,
                    options,
                    configuration.get().input());
      }
    }
    return OptionValues.of(options);
  }
}

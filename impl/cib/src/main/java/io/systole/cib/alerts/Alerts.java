package io.systole.cib.alerts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The alerts of a CIB, with their rules evaluated at a given time.
 *
 * <p>Source: Pacemaker Explained, chapter "Alerts".
 */
public final class Alerts {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  private static final long MAX_TIMEOUT_MILLIS = Duration.ofDays(1).toMillis();
  private static final String DEFAULT_FORMAT = "%H:%M:%S.%06N";
  private static final String SELECT_ATTRIBUTES = "select_attributes";

  private final ImmutableList<Element> alerts;
  private final AttributeSets sets;
  private final RuleInput input;

  private Alerts(Cib cib, long nowEpochSeconds) {
    this.alerts = cib.section(CibSection.ALERTS).children("alert");
    this.sets = new AttributeSets(cib.root());
    this.input = sets.at(nowEpochSeconds);
  }

  public static Alerts of(Cib cib, long nowEpochSeconds) {
    return new Alerts(cib, nowEpochSeconds);
  }

  /** The ids of all alerts, in the order of the configuration. */
  public ImmutableList<String> ids() {
    return alerts.stream().map(Element::id).collect(ImmutableList.toImmutableList());
  }

  /** Whether any alert asks for changes of node attributes, which are not sent by default. */
  public boolean selectAttributes() {
    return alerts.stream().anyMatch(alert -> alert.at("select", SELECT_ATTRIBUTES).isPresent());
  }

  /** The calls of alert agents that report this event, in the order of the configuration. */
  public ImmutableList<AlertCall> calls(AlertEvent event) {
    ImmutableList.Builder<AlertCall> calls = ImmutableList.builder();
    for (Element alert : alerts) {
      if (selects(alert, event) && isEnabled(options(alert))) {
        calls.addAll(calls(alert, event, true));
      }
    }
    return calls.build();
  }

  /**
   * The agent calls that send a test event to one alert, even if the alert is disabled.
   *
   * @param events sample events; the first event that the alert selects is used
   * @return empty if no alert has this id
   */
  public ImmutableList<AlertCall> test(String id, ImmutableList<AlertEvent> events) {
    for (Element alert : alerts) {
      if (alert.id().equals(id)) {
        AlertEvent event =
            events.stream()
                .filter(one -> selects(alert, one))
                .findFirst()
                .orElse(events.getFirst());
        return calls(alert, event, false);
      }
    }
    return ImmutableList.of();
  }

  private ImmutableList<AlertCall> calls(Element alert, AlertEvent event, boolean enabledOnly) {
    ImmutableList<Element> recipients = alert.children("recipient");
    if (recipients.isEmpty()) {
      return ImmutableList.of(
          call(alert, "", options(alert), read(alert, SetKind.PARAMETERS), event));
    }
    ImmutableList.Builder<AlertCall> calls = ImmutableList.builder();
    for (Element recipient : recipients) {
      Map<String, String> options = read(recipient, SetKind.OPTIONS);
      options(alert).forEach(options::putIfAbsent);
      Map<String, String> parameters = read(recipient, SetKind.PARAMETERS);
      read(alert, SetKind.PARAMETERS).forEach(parameters::putIfAbsent);
      if (!enabledOnly || isEnabled(options)) {
        calls.add(call(alert, recipient.attribute("value", ""), options, parameters, event));
      }
    }
    return calls.build();
  }

  private static AlertCall call(
      Element alert,
      String recipient,
      Map<String, String> options,
      Map<String, String> parameters,
      AlertEvent event) {
    long millis = Values.millis(Optional.ofNullable(options.get("timeout")), 0);
    return new AlertCall(
        alert.id(),
        alert.attribute("path", ""),
        recipient,
        millis > 0 ? Duration.ofMillis(Math.min(millis, MAX_TIMEOUT_MILLIS)) : DEFAULT_TIMEOUT,
        options.getOrDefault("timestamp-format", DEFAULT_FORMAT),
        ImmutableSortedMap.copyOf(parameters),
        event);
  }

  private Map<String, String> options(Element alert) {
    return read(alert, SetKind.OPTIONS);
  }

  private Map<String, String> read(Element parent, SetKind kind) {
    Map<String, String> values = new TreeMap<>();
    sets.read(parent, kind, input, values);
    return values;
  }

  private static boolean isEnabled(Map<String, String> options) {
    return !Values.isFalse(options.getOrDefault("enabled", "true"));
  }

  private static boolean selects(Element alert, AlertEvent event) {
    Optional<Element> select = alert.child("select").filter(all -> !all.children().isEmpty());
    if (select.isEmpty()) {
      return !(event instanceof AlertEvent.AttributeWritten);
    }
    Optional<Element> selected = select.get().child(selector(event));
    return selected.isPresent()
        && (!(event instanceof AlertEvent.AttributeWritten written)
            || selectsAttribute(selected.get(), written.name()));
  }

  private static String selector(AlertEvent event) {
    return switch (event) {
      case AlertEvent.NodeChanged _ -> "select_nodes";
      case AlertEvent.FencingEnded _ -> "select_fencing";
      case AlertEvent.OperationEnded _, AlertEvent.FailureTolerated _ -> "select_resources";
      case AlertEvent.AttributeWritten _ -> SELECT_ATTRIBUTES;
    };
  }

  private static boolean selectsAttribute(Element selected, String name) {
    ImmutableList<Element> names = selected.children("attribute");
    return names.isEmpty()
        || names.stream().anyMatch(one -> one.attribute("name", "").equals(name));
  }
}

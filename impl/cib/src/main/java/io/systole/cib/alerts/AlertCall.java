package io.systole.cib.alerts;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.TreeMap;

/**
 * One call of an alert agent: for one event and one recipient.
 *
 * @param alert the id of the {@code <alert>}
 * @param path the path of the agent
 * @param recipient the recipient's value; empty if the alert has no recipient
 * @param timeout the time after which the agent is killed
 * @param timestampFormat the format of the agent's timestamp, see {@link TimestampFormat}
 * @param parameters the alert's instance attributes, passed as environment variables
 * @param event the event to report
 */
public record AlertCall(
    String alert,
    String path,
    String recipient,
    Duration timeout,
    String timestampFormat,
    ImmutableSortedMap<String, String> parameters,
    AlertEvent event) {

  /**
   * The environment variables that this call passes to the agent.
   *
   * @param sequence the number of the call on this node
   * @param now the time of the event
   * @param version the version of Systole
   */
  public ImmutableSortedMap<String, String> environment(
      long sequence, ZonedDateTime now, String version) {
    TreeMap<String, String> all = new TreeMap<>(parameters);
    all.putAll(event.variables());
    all.put("CRM_alert_version", version);
    all.put("CRM_alert_recipient", recipient);
    all.put("CRM_alert_node_sequence", Long.toString(sequence));
    all.put("CRM_alert_timestamp_epoch", Long.toString(now.toEpochSecond()));
    all.put("CRM_alert_timestamp_usec", String.format(Locale.ROOT, "%06d", now.getNano() / 1000));
    String timestamp = TimestampFormat.format(timestampFormat, now);
    if (!timestamp.isEmpty()) {
      all.put("CRM_alert_timestamp", timestamp);
    }
    return ImmutableSortedMap.copyOf(all);
  }
}

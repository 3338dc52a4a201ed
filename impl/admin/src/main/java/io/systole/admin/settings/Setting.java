package io.systole.admin.settings;

import com.google.common.collect.ImmutableList;
import io.systole.cib.options.SetKind;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.node.secrets.Secrets;
import java.util.List;
import java.util.Optional;

/**
 * A value that is in effect.
 *
 * @param holder the id of the resource or template that has the value, or the name of the node or
 *     section
 * @param set the id of the set that has the value
 * @param rule the id of the rule under which the value applies
 * @param nodes the nodes on which the value applies; empty for all nodes
 */
public record Setting(
    SetKind kind,
    String name,
    String value,
    Source source,
    String holder,
    String set,
    Optional<String> rule,
    ImmutableList<String> nodes) {

  /** Where a resource or node gets a value from. */
  public enum Source {
    OWN,
    /** The value comes through an {@code id-ref} to an attribute set or an {@code <nvpair>}. */
    REFERENCE,
    TEMPLATE,
    /** The resource inherits the value from its group, clone or bundle. */
    CONTAINER,
    DEFAULTS,
    /** The value is a transient attribute, which ends when its node leaves. */
    TRANSIENT
  }

  /** Whether {@code cibsecret} keeps the real value outside the CIB. */
  public boolean isStoredSecret() {
    return value.equals(Secrets.ELSEWHERE);
  }

  /** Readable text on where the value comes from, and where and when it applies. */
  public String origin() {
    String place =
        switch (source) {
          case OWN -> "set " + set;
          case REFERENCE -> "set " + set + ", by id-ref";
          case TEMPLATE -> "template " + holder;
          case CONTAINER -> "inherited from " + holder;
          case DEFAULTS -> "resource defaults";
          case TRANSIENT -> "until the node leaves";
        };
    return place
        + rule.map(id -> ", while rule " + id + " holds").orElse("")
        + (nodes.isEmpty() ? "" : ", on " + String.join(", ", nodes))
        + (isStoredSecret() ? ", kept by cibsecret" : "");
  }

  public String text() {
    String noun =
        switch (kind) {
          case PARAMETERS -> "parameter";
          case OPTIONS -> "meta";
          case UTILIZATION -> "utilization";
          case CLUSTER_OPTIONS -> "option";
        };
    return noun + " " + name + "=" + value + " (" + origin() + ")";
  }

  /** The setting for display, with a password masked. */
  public Setting withoutSecret() {

    return isStoredSecret()
        ? this
        : new Setting(
            kind,
            name,
            SecretRedaction.STANDARD.value(name, value),
            source,
            holder,
            set,
            rule,
            nodes);
  }

  Setting on(List<String> some) {
    return new Setting(kind, name, value, source, holder, set, rule, ImmutableList.copyOf(some));
  }
}

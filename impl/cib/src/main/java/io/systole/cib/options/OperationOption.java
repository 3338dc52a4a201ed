package io.systole.cib.options;

import static io.systole.cib.options.OptionBuilder.choice;
import static io.systole.cib.options.OptionBuilder.date;
import static io.systole.cib.options.OptionBuilder.flag;
import static io.systole.cib.options.OptionBuilder.score;
import static io.systole.cib.options.OptionBuilder.text;
import static io.systole.cib.options.OptionBuilder.time;

/**
 * The options of an {@code <op>}, given as attributes or meta-attributes (Pacemaker Explained,
 * "Operation Properties").
 */
public enum OperationOption implements CibOption {
  NAME(text("name", "").means("The action, such as monitor.")),
  DESCRIPTION(text("description", "").means("A description for administrators.")),
  INTERVAL(time("interval", "0").means("The time between repetitions; 0 runs the operation once.")),
  TIMEOUT(time("timeout", "20s").means("The time after which the operation counts as failed.")),
  ON_FAIL(
      choice(
              "on-fail",
              "",
              "ignore",
              "nothing",
              "block",
              "stop",
              "demote",
              "migrate",
              "restart",
              "standby",
              "fence",
              "restart-container")
          .otherwise(
              "for stop: fence where fencing is enabled, otherwise block; for demote: as for the"
                  + " monitor of the promoted role; for a connection that is lost: fence its remote"
                  + " node; for others: restart")
          .means("The reaction to a failure of the operation.")),
  MAX_FAIL_IGNORE(
      score("max-fail-ignore", "0")
          .atLeast(0)
          .since("Systole 1.0")
          .means("Of a monitor: how many failures in a row are reported, and cause no recovery.")),
  MAX_FAIL_RESTART(
      score("max-fail-restart", "0")
          .atLeast(0)
          .otherwise("no limit for a monitor without fail-escalation, otherwise 0")
          .since("Systole 1.0")
          .means(
              "How many failures are met by another try: a restart after a monitor, and the same"
                  + " call again for a start, stop, promotion or demotion.")),
  FAIL_ESCALATION(
      choice("fail-escalation", "", "ban", "stop", "block", "standby", "demote", "fence")
          .otherwise("on-fail; if that is missing or restart, ban for all operations but stop")
          .since("Systole 1.0")
          .means("The reaction to a failure when max-fail-restart is used up.")),
  ENABLED(
      flag("enabled", true)
          .means(
              "Whether the operation is enabled. In a meta-attribute, false pauses a recurring"
                  + " operation.")),
  ROLE(
      choice("role", "", "stopped", "started", "unpromoted", "slave", "promoted", "master")
          .otherwise("any role but Stopped")
          .means("The role of the resource in which a recurring operation runs.")),
  INTERVAL_ORIGIN(
      date("interval-origin").means("The time from which the repetitions are counted.")),
  START_DELAY(time("start-delay", "0").means("The delay before the first run.")),
  RECORD_PENDING(
      flag("record-pending", true)
          .adviseAgainst()
          .means("Whether the status records the operation while it runs."));

  private final OptionDefinition facts;

  OperationOption(OptionBuilder draft) {
    this.facts = draft.facts();
  }

  @Override
  public OptionDefinition facts() {
    return facts;
  }
}

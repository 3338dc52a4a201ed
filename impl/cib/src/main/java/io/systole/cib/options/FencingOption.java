package io.systole.cib.options;

import static io.systole.cib.options.OptionBuilder.choice;
import static io.systole.cib.options.OptionBuilder.number;
import static io.systole.cib.options.OptionBuilder.text;
import static io.systole.cib.options.OptionBuilder.time;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Optional;

/**
 * The instance attributes of fence devices that the cluster reads itself, whatever the agent is
 * (Pacemaker Explained, "Special Meta-Attributes for Fencing Resources").
 */
public enum FencingOption implements CibOption {
  HOST_LIST(
      text("pcmk_host_list", "")
          .means("The nodes that the device can fence, with spaces or commas between them.")),
  HOST_MAP(
      text("pcmk_host_map", "")
          .means(
              "The device's name for each node, as in node1:1;node2:2,3 (ports of a"
                  + " switch).")),
  HOST_CHECK(
      choice("pcmk_host_check", "", "static-list", "dynamic-list", "status", "none")
          .otherwise(
              "static-list where nodes are listed or mapped, else dynamic-list where the agent can"
                  + " list, else status where it has that, else none")
          .means(
              "How the cluster finds the nodes that the device can fence. static-list uses"
                  + " pcmk_host_list and pcmk_host_map. dynamic-list asks the device for a list."
                  + " status asks it about each node. none assumes that it can fence all nodes.")),
  HOST_ARGUMENT(
      text("pcmk_host_argument", "")
          .otherwise("plug, or port if the agent has only that")
          .means(
              "The agent's parameter that receives the name of the node; with none, no such"
                  + " parameter is passed. A configured parameter keeps its value, unless that"
                  + " value is dynamic.")),
  DELAY_BASE(
      text("pcmk_delay_base", "0s")
          .since("1.1.17")
          .means(
              "How long to wait before a node is turned off, or how long for each node, as in"
                  + " node1:0s;node2:5s. It decides who wins where two nodes would fence each"
                  + " other.")),
  DELAY_MAX(
      time("pcmk_delay_max", "0s")
          .means("The upper limit of a random delay. pcmk_delay_base is the lower limit.")),
  ACTION_LIMIT(
      number("pcmk_action_limit", 1)
          .atLeast(-1)
          .since("1.1.15")
          .means("How many actions the device can run at once; -1 means no limit.")),
  FENCING_TIMEOUT(
      time("stonith-timeout", "")
          .older("fencing-timeout")
          .otherwise("the cluster option fencing-timeout")
          .adviseAgainst()
          .means("The timeout of the device's actions; set pcmk_ACTION_timeout instead.")),
  REBOOT_ACTION(action("reboot")),
  REBOOT_TIMEOUT(timeout("reboot")),
  REBOOT_RETRIES(retries("reboot")),
  OFF_ACTION(action("off")),
  OFF_TIMEOUT(timeout("off")),
  OFF_RETRIES(retries("off")),
  ON_ACTION(action("on")),
  ON_TIMEOUT(timeout("on")),
  ON_RETRIES(retries("on")),
  LIST_ACTION(action("list")),
  LIST_TIMEOUT(timeout("list")),
  LIST_RETRIES(retries("list")),
  MONITOR_ACTION(action("monitor")),
  MONITOR_TIMEOUT(timeout("monitor")),
  MONITOR_RETRIES(retries("monitor")),
  STATUS_ACTION(action("status")),
  STATUS_TIMEOUT(timeout("status")),
  STATUS_RETRIES(retries("status"));

  private static final ImmutableSortedMap<String, FencingOption> BY_WORD = byWord();

  private final OptionDefinition facts;

  FencingOption(OptionBuilder draft) {
    this.facts = draft.facts();
  }

  @Override
  public OptionDefinition facts() {
    return facts;
  }

  /** Looks up an option by its name, such as {@code pcmk_off_timeout}. */
  public static Optional<FencingOption> of(String word) {
    return Optional.ofNullable(BY_WORD.get(word));
  }

  private static ImmutableSortedMap<String, FencingOption> byWord() {
    ImmutableSortedMap.Builder<String, FencingOption> byWord = ImmutableSortedMap.naturalOrder();
    for (FencingOption option : values()) {
      byWord.put(option.word(), option);
    }
    return byWord.buildOrThrow();
  }

  private static OptionBuilder action(String action) {
    return text("pcmk_" + action + "_action", action)
        .means("The action that the agent receives in place of " + action + ".");
  }

  private static OptionBuilder timeout(String action) {
    return time("pcmk_" + action + "_timeout", "60s")
        .means("How long the action " + action + " may take.");
  }

  private static OptionBuilder retries(String action) {
    return number("pcmk_" + action + "_retries", 2)
        .atLeast(1)
        .means("How often the action " + action + " is tried within its timeout.");
  }
}

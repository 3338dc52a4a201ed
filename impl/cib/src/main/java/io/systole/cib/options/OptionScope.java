package io.systole.cib.options;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.util.Optional;

/** The places where options are set, each with its list of options. */
public enum OptionScope {
  CLUSTER("cluster option", ClusterOption.values()),
  RESOURCE("resource meta-attribute", ResourceOption.values()),
  OPERATION("operation option", OperationOption.values()),
  FENCING("parameter of fence devices", FencingOption.values());

  private final String noun;
  private final ImmutableList<CibOption> options;
  private final ImmutableSortedMap<String, CibOption> byName;

  OptionScope(String noun, CibOption... options) {
    this.noun = noun;
    this.options = ImmutableList.copyOf(options);
    this.byName = byName(this.options);
  }

  private static ImmutableSortedMap<String, CibOption> byName(ImmutableList<CibOption> options) {
    ImmutableSortedMap.Builder<String, CibOption> byName = ImmutableSortedMap.naturalOrder();
    for (CibOption option : options) {
      byName.put(option.word(), option);
      option.facts().olderNames().forEach(older -> byName.put(older, option));
    }
    return byName.buildOrThrow();
  }

  /** The scope's name on a command line. */
  public String word() {
    return Ascii.toLowerCase(name());
  }

  /** The noun for an option of this scope, as used in messages. */
  public String noun() {
    return noun;
  }

  /** The options of this scope, in the order of their declaration. */
  public ImmutableList<CibOption> options() {
    return options;
  }

  /** The options by their current and former names. */
  public ImmutableSortedMap<String, CibOption> names() {
    return byName;
  }

  /** The option with this current or former name. */
  public Optional<CibOption> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }
}

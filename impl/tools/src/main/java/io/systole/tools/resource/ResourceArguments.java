package io.systole.tools.resource;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.edits.GroupPosition;
import io.systole.admin.edits.OperationSettings;
import io.systole.admin.edits.Pairs;
import io.systole.admin.edits.ResourceSettings;
import io.systole.tools.Arguments;
import io.systole.tools.UsageBuilder;

/** The options that several commands on resources share. */
final class ResourceArguments {

  private ResourceArguments() {}

  static UsageBuilder withSettings(UsageBuilder usage) {
    return usage
        .value("meta", "NAME=VALUE", "Set a meta-attribute; may be repeated.")
        .value(
            "op",
            "OPERATION",
            "Set an operation, as in 'monitor interval=10s timeout=20s'; may be repeated.")
        .value(
            "utilization",
            "NAME=AMOUNT",
            "Set how much it takes of a node's capacity; may be repeated.")
        .flag("force", "Accept unknown and missing parameters, options and operations.");
  }

  static UsageBuilder withPosition(UsageBuilder usage) {
    return usage
        .value("before", "MEMBER", "Put it before this member of the group.")
        .value("after", "MEMBER", "Put it after this member of the group.");
  }

  /** The settings, with the parameters from a place on. */
  static ResourceSettings settings(Arguments arguments, int place) throws AdminException {
    return new ResourceSettings(
        Pairs.parse(arguments.rest(place)),
        arguments.pairs("meta"),
        arguments.pairs("utilization"),
        operations(arguments, "op"));
  }

  static ImmutableList<OperationSettings> operations(Arguments arguments, String option)
      throws AdminException {
    ImmutableList.Builder<OperationSettings> operations = ImmutableList.builder();
    for (String text : arguments.values(option)) {
      operations.add(OperationSettings.parse(text));
    }
    return operations.build();
  }

  static GroupPosition position(Arguments arguments, String group) throws AdminException {
    if (arguments.has("before") && arguments.has("after")) {
      throw AdminException.usage("--before and --after contradict each other", "Give one of them.");
    }
    return new GroupPosition(group, arguments.value("before"), arguments.value("after"));
  }
}

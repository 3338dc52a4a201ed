package io.systole.cib.options;

import com.google.errorprone.annotations.Immutable;

/** An option that Systole knows. Code reads an option by its constant, which has the default. */
@Immutable
public sealed interface CibOption
    permits ClusterOption, ResourceOption, OperationOption, FencingOption {

  OptionDefinition facts();

  /** The option's current name, as written in a CIB. */
  default String word() {
    return facts().word();
  }
}

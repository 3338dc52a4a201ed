package io.systole.tools;

import org.apache.commons.cli.Option;

/** Options without a letter. */
public final class LongOptions {
  private LongOptions() {}

  public static Option flag(String name, String description) {
    return Option.builder().longOpt(name).desc(description).get();
  }

  public static Option value(String name, String argument, String description) {
    return Option.builder().longOpt(name).hasArg().argName(argument).desc(description).get();
  }
}

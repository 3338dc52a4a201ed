package io.systole.daemons.commands;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.io.PrintStream;
import java.util.OptionalInt;

/**
 * Command line tools that can run inside a daemon, which saves the start of a JVM. The module of
 * the tools provides this interface as a service. Source: ADR 24.
 */
public interface HostedCommands {
  /**
   * The environment variable with the path of a temporary file. A daemon cannot read the caller's
   * pipe in {@code CIB_file}, so the command reads the pipe's content from this file.
   */
  String COPY_OF_CIB_FILE = "SYSTOLE_COPY_OF_CIB_FILE";

  /**
   * Runs a command.
   *
   * @param arguments the command's name and its arguments
   * @param environment the caller's variables that commands read
   * @return the exit status; empty if nothing was done because the call needs a process of its own
   */
  OptionalInt run(
      ImmutableList<String> arguments,
      ImmutableMap<String, String> environment,
      PrintStream out,
      PrintStream err);
}

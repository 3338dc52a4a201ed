/** The parts that all commands share: usage, context, terminal, output and exit codes. */
@NullMarked
package io.systole.tools.command;

import org.jspecify.annotations.NullMarked;

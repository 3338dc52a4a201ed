/** Runs short commands inside a daemon, which saves the start of a JVM. */
@NullMarked
package io.systole.daemons.commands;

import org.jspecify.annotations.NullMarked;

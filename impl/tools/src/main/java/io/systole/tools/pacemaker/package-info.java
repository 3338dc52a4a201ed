/** Pacemaker's commands, with their original names and options, for existing scripts. */
@NullMarked
package io.systole.tools.pacemaker;

import org.jspecify.annotations.NullMarked;

/** Manages the files, packages and systemd units on the machines of the nodes. */
@NullMarked
package io.systole.setup;

import org.jspecify.annotations.NullMarked;

/**
 * The basis of every role: its event loop, its socket and its links to the engine and other roles.
 */
@NullMarked
package io.systole.daemons.runtime;

import org.jspecify.annotations.NullMarked;

/** Carries out a transition graph: starts its actions, tracks their results, and ends the run. */
@NullMarked
package io.systole.protocol.transition;

import org.jspecify.annotations.NullMarked;

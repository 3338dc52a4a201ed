/**
 * Checks a run as a whole: that each machine receives what another machine has sent, and that the
 * promises hold.
 *
 * <p>The checks read JSON instead of Java records, so they accept the traces of other versions.
 * They rely on the order of steps only within one process. A trace may lack nodes, processes, and
 * the last steps of any process, so only a contradiction is a problem, and never a missing line.
 */
@NullMarked
package io.systole.conformance.run;

import org.jspecify.annotations.NullMarked;

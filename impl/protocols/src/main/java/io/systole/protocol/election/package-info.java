/** The election of the DC: one vote per member in each view of the controllers. */
@NullMarked
package io.systole.protocol.election;

import org.jspecify.annotations.NullMarked;

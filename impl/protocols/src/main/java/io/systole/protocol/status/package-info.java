/**
 * The controller's edge to the CIB and the node attributes. It reads them into the facts of the
 * other machines, and writes the decisions of those back. No other package of the controller reads
 * or builds XML.
 */
@NullMarked
package io.systole.protocol.status;

import org.jspecify.annotations.NullMarked;

/**
 * The controller's edge to the CIB and the node attributes. It reads them into the facts of the
 * other machines, and turns their decisions into edits. It reads the state of no other machine. No
 * other package of the controller reads or builds XML.
 */
@NullMarked
package io.systole.protocol.status;

import org.jspecify.annotations.NullMarked;

/**
 * The controller's interface to the CIB and the node attributes. This package reads the facts that
 * the other machines need, and turns their decisions into edits. The package reads no other
 * machine's state. No other package of the controller reads or builds XML.
 */
@NullMarked
package io.systole.protocol.status;

import org.jspecify.annotations.NullMarked;

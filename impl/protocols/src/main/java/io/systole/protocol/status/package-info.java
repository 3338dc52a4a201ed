/**
 * The controller's interface to the CIB and the node attributes. This package reads them into the
 * facts of the other machines, and turns the machines' decisions into edits. It reads the state of
 * no other machine. No other package of the controller reads or builds XML.
 */
@NullMarked
package io.systole.protocol.status;

import org.jspecify.annotations.NullMarked;

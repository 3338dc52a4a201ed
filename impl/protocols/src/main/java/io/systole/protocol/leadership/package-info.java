/** Decides whether a DC's round may begin a term of the CIB, and moves the nodes' votes. */
@NullMarked
package io.systole.protocol.leadership;

import org.jspecify.annotations.NullMarked;

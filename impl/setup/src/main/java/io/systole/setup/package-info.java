/** The work on the machines of the nodes: their files, packages and units. */
@NullMarked
package io.systole.setup;

import org.jspecify.annotations.NullMarked;

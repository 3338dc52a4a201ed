/** The journal of events: their types, their stored form, and the files of one node. */
@NullMarked
package io.systole.node.journal;

import org.jspecify.annotations.NullMarked;

/** The facts about one node that both the daemons and the administration need. */
@NullMarked
package io.systole.node;

import org.jspecify.annotations.NullMarked;

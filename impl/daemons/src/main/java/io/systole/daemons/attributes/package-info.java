/** The attribute manager: the shell that connects the attributes machine to peers and clients. */
@NullMarked
package io.systole.daemons.attributes;

import org.jspecify.annotations.NullMarked;

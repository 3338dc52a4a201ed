/** The client and the server of the protocol on local sockets. */
@NullMarked
package io.systole.ipc;

import org.jspecify.annotations.NullMarked;

/** The protocol between a cluster node and a remote executor, as pacemaker-remoted uses it. */
@NullMarked
package io.systole.remote;

import org.jspecify.annotations.NullMarked;

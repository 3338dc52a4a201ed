/** The demonstration command: a cluster on one machine, and a failover in that cluster. */
@NullMarked
package io.systole.demo;

import org.jspecify.annotations.NullMarked;

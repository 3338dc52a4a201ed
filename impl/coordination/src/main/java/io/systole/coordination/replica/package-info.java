/** The replication of the store, as a pure machine. Spec: {@code spec/store}. */
@NullMarked
package io.systole.coordination.replica;

import org.jspecify.annotations.NullMarked;

/** Direct connections between replicas, with TLS. */
@NullMarked
package io.systole.coordination.link;

import org.jspecify.annotations.NullMarked;

/** Explains from a plan why a resource runs on its node, or not on an expected node. */
@NullMarked
package io.systole.scheduler.why;

import org.jspecify.annotations.NullMarked;

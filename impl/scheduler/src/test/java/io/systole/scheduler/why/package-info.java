/** Tests of the explanations. */
@NullMarked
package io.systole.scheduler.why;

import org.jspecify.annotations.NullMarked;

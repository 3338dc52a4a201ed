@NullMarked
package io.systole.scheduler.underway;

import org.jspecify.annotations.NullMarked;

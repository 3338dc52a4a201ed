@NullMarked
package io.systole.testing.cibs;

import org.jspecify.annotations.NullMarked;

/** Small clusters for tests. None of them needs the command line. */
@NullMarked
package io.systole.testing;

import org.jspecify.annotations.NullMarked;

/** The expected results of every model in {@code spec/}, and the code that checks them. */
@NullMarked
package io.systole.refinement.manifest;

import org.jspecify.annotations.NullMarked;

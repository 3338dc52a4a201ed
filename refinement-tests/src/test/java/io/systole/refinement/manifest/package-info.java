/** Tests of manifests and of the texts of specifications. */
@NullMarked
package io.systole.refinement.manifest;

import org.jspecify.annotations.NullMarked;

/** The proofs that Z3 checks, and their ties to the models that TLC checks. */
@NullMarked
package io.systole.refinement.proof;

import org.jspecify.annotations.NullMarked;

/** The replicas of the store for applications, beside their specification. */
@NullMarked
package io.systole.refinement.store;

import org.jspecify.annotations.NullMarked;

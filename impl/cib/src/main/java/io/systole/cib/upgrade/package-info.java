/**
 * Upgrades CIBs to newer grammars by the steps in {@code schemas/upgrade}. This package is a shell:
 * it reads the steps from the class path, and drives the transformer's streams.
 */
@NullMarked
package io.systole.cib.upgrade;

import org.jspecify.annotations.NullMarked;

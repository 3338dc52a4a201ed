/**
 * Validates CIBs by the grammars in {@code schemas/cib}, and messages and command output by the
 * grammars in {@code schemas/ipc} and {@code schemas/output}. Unlike its parent, this package is a
 * shell: it reads the grammars from the class path, and drives the validator's streams.
 */
@NullMarked
package io.systole.cib.schema;

import org.jspecify.annotations.NullMarked;

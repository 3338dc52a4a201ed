/**
 * Validates CIBs by the grammars in {@code schemas/cib}, and messages and command output by the
 * grammars in {@code schemas/ipc} and {@code schemas/output}. Unlike {@code io.systole.cib}, this
 * package is a shell: it does I/O to read the grammars from the class path and run the validator.
 */
@NullMarked
package io.systole.cib.schema;

import org.jspecify.annotations.NullMarked;

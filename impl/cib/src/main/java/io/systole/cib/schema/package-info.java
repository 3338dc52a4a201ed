/**
 * Validates CIBs, messages and command output against the grammars in {@code schemas/cib}, {@code
 * schemas/ipc} and {@code schemas/output}. Unlike {@code io.systole.cib}, this package is a shell,
 * because it reads the grammars from the class path.
 */
@NullMarked
package io.systole.cib.schema;

import org.jspecify.annotations.NullMarked;

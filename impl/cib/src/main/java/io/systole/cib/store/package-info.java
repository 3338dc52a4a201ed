/**
 * Keeps a replica's CIB on disk, so that a crash at any byte leaves a complete CIB. Unlike its
 * parent, this package is a shell: it reads and writes files.
 */
@NullMarked
package io.systole.cib.store;

import org.jspecify.annotations.NullMarked;

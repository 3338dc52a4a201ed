/**
 * Upgrades CIBs to newer grammars by the XSLT stylesheets in {@code schemas/upgrade}. This package
 * is a shell: it does I/O to read the stylesheets from the class path and to run them.
 */
@NullMarked
package io.systole.cib.upgrade;

import org.jspecify.annotations.NullMarked;

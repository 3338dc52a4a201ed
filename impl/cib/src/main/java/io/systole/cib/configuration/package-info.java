/** Exports, merges and compares the configuration that administrators own. */
@NullMarked
package io.systole.cib.configuration;

import org.jspecify.annotations.NullMarked;

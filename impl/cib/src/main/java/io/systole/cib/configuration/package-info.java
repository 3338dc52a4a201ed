/** The configuration as an administrator owns it: export, merge and difference. */
@NullMarked
package io.systole.cib.configuration;

import org.jspecify.annotations.NullMarked;

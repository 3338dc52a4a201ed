@NullMarked
package io.systole.protocol.proposals;

import org.jspecify.annotations.NullMarked;

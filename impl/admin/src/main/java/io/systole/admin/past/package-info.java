/** Answers questions about an earlier time from the plans and states that the nodes keep. */
@NullMarked
package io.systole.admin.past;

import org.jspecify.annotations.NullMarked;

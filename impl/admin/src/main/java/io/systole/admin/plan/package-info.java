/** Shows the steps that the cluster would take, before a change is made. */
@NullMarked
package io.systole.admin.plan;

import org.jspecify.annotations.NullMarked;

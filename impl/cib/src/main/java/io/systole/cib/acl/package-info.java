/** Access control: the parts of a CIB that each user may read and change. */
@NullMarked
package io.systole.cib.acl;

import org.jspecify.annotations.NullMarked;

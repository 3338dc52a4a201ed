/** Reads, compares and patches XML documents, and shows a user's rights on them. */
@NullMarked
package io.systole.admin.documents;

import org.jspecify.annotations.NullMarked;

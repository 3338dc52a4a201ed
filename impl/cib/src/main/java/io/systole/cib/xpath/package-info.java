/** XPath over the immutable tree, with a limit on the number of visited nodes. */
@NullMarked
package io.systole.cib.xpath;

import org.jspecify.annotations.NullMarked;

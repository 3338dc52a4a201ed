/** XPath over the immutable XML tree, with a limit on the number of visited XML nodes. */
@NullMarked
package io.systole.cib.xpath;

import org.jspecify.annotations.NullMarked;

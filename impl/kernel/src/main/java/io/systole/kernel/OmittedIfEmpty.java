package io.systole.kernel;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an {@code Optional} or {@code long} component that was appended to a record after a
 * release. A trace omits the component while it is empty or 0, so that older traces and their
 * digests stay valid.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface OmittedIfEmpty {}

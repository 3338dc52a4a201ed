package io.systole.admin.view;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.Supplier;

/** Has the whole CIB, and knows the rights of the caller. */
@FunctionalInterface
public interface CibHolder {

  /** Answers a question on the whole CIB. Empty if no access list applies to the caller. */
  Optional<Element> filteredAnswer(Supplier<Element> question) throws AdminException;
}

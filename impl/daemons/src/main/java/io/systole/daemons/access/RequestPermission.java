package io.systole.daemons.access;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.function.Function;

/**
 * The users that may send a request. Root and the daemons' user may send all requests.
 *
 * @param senders the kind of users that are admitted
 * @param parts finds the CIB elements whose access rights are checked. For {@link Senders#READERS}
 *     and {@link Senders#WRITERS} it receives the request. For {@link Senders#FILTERED} it receives
 *     each entry of the answer, and returns the CIB element that guards this entry
 */
record RequestPermission(Senders senders, Function<Element, ImmutableList<Element>> parts) {

  enum Senders {
    /** Only root and the daemons' user. */
    DAEMONS,
    /** Everybody who may connect. */
    ADMITTED,
    /** Any user may send the request. The CIB manager applies the access lists itself. */
    LISTS,
    /** Every user who is not restricted by an access list. */
    UNRESTRICTED,
    /** Everybody who may read the CIB parts that the request touches. */
    READERS,
    /** Everybody who may write the CIB parts that the request touches. */
    WRITERS,
    /** Everybody who may connect. The answer has only the entries that the user may read. */
    FILTERED
  }

  static RequestPermission of(Senders senders) {
    return new RequestPermission(senders, _ -> ImmutableList.of());
  }

  static RequestPermission one(Senders senders, Function<Element, Element> part) {
    return new RequestPermission(senders, body -> ImmutableList.of(part.apply(body)));
  }
}

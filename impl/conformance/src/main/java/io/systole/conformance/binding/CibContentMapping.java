package io.systole.conformance.binding;

import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.conformance.tla.Tla;
import io.systole.xml.Digest;

/** Maps configurations and their changes to the values of a replica specification. */
public interface CibContentMapping {

  Tla is(Cib cib);

  /** Returns the value that identifies a configuration, given a digest that was seen before. */
  Tla is(Digest digest);

  Tla kind(CibChange change);

  /** Returns the configuration that a change will produce, as far as known at its request. */
  Tla makes(CibChange change, long request);
}

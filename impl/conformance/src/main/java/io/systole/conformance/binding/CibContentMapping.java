package io.systole.conformance.binding;

import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.conformance.tla.Tla;
import io.systole.xml.Digest;

/** Converts the contents of CIBs and their changes into values of {@code spec/cib}. */
public interface CibContentMapping {

  Tla is(Cib cib);

  /** Returns the value that identifies a configuration, given a digest that was seen before. */
  Tla is(Digest digest);

  Tla kind(CibChange change);

  /** The configuration that a change will produce, as far as it is known in advance. */
  Tla makes(CibChange change, long request);
}

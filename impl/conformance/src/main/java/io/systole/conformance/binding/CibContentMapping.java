package io.systole.conformance.binding;

import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.conformance.tla.Tla;
import io.systole.xml.Digest;

/** Converts CIBs and their changes into the abstract values that {@code spec/cib} uses. */
public interface CibContentMapping {

  Tla is(Cib cib);

  /** Returns the value that identifies the configuration of the CIB with this digest. */
  Tla is(Digest digest);

  Tla kind(CibChange change);

  /** Returns the configuration that a change will produce, or a placeholder if it is unknown. */
  Tla makes(CibChange change, long request);
}

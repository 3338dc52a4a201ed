package io.systole.cib.upgrade;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Finding;

/** A CIB cannot be upgraded, because the original or the result is not valid. */
public final class UpgradeRefused extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient ImmutableList<Finding> findings;

  UpgradeRefused(String reason, ImmutableList<Finding> findings) {
    super(findings.isEmpty() ? reason : reason + ": " + findings.getFirst());
    this.findings = findings;
  }

  public ImmutableList<Finding> findings() {
    return findings;
  }
}

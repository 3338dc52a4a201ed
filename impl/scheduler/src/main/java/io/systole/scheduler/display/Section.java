package io.systole.scheduler.display;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

/** The parts of a cluster's status that {@code crm_mon} can show or leave out. */
public enum Section {
  STACK("stack"),
  DC("dc"),
  TIMES("times"),
  COUNTS("counts"),
  MAINTENANCE_MODE("maint-mode"),
  OPTIONS("options"),
  NODES("nodes"),
  RESOURCES("resources"),
  ATTRIBUTES("attributes"),
  FAIL_COUNTS("failcounts"),
  OPERATIONS("operations"),
  FAILURES("failures"),
  FENCING_FAILED("fencing-failed"),
  FENCING_PENDING("fencing-pending"),
  FENCING_SUCCEEDED("fencing-succeeded"),
  TICKETS("tickets"),
  BANS("bans");

  public static final ImmutableSet<Section> SUMMARY =
      Sets.immutableEnumSet(STACK, DC, TIMES, COUNTS, MAINTENANCE_MODE);

  public static final ImmutableSet<Section> FENCING =
      Sets.immutableEnumSet(FENCING_FAILED, FENCING_PENDING, FENCING_SUCCEEDED);

  public static final ImmutableSet<Section> ALL =
      Sets.immutableEnumSet(ImmutableSet.copyOf(values()));

  private final String word;

  Section(String word) {
    this.word = word;
  }

  /** Returns the sections that a command line word names, or an empty set for an unknown word. */
  public static ImmutableSet<Section> named(String word) {
    if (word.equals("summary")) {
      return SUMMARY;
    }
    if (word.equals("fencing")) {
      return FENCING;
    }
    for (Section section : values()) {
      if (section.word.equals(word)) {
        return Sets.immutableEnumSet(section);
      }
    }
    return ImmutableSet.of();
  }
}

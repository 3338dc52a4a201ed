package io.systole.setup.takeover;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.SavedCib;
import io.systole.cib.values.Values;
import io.systole.posix.PrivateFiles;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The progress of a takeover from one cluster manager to the other, saved before each step.
 *
 * @param id the name of the folder that keeps the old manager's state on each node
 * @param maintenance the value of {@code maintenance-mode} before the takeover
 * @param cib the old manager's CIB, with its status
 */
public record TakeoverJournal(
    PacemakerOrSystole to, TakeoverJournal.Step next, String id, boolean maintenance, Element cib) {
  public static final Path FOLDER = Path.of("/var/lib/systole-takeover");

  private static final Path FILE = FOLDER.resolve("journal.xml");

  /** The steps in order. The cluster is in maintenance mode from FREEZE until THAW. */
  public enum Step {
    FREEZE,
    /**
     * Turns maintenance mode on again if the user undoes a takeover during {@link #CONNECT}.
     * Without maintenance mode, guests would stop together with the cluster manager.
     */
    REFREEZE,
    STOP,
    PREPARE,
    START,
    LOAD,
    /** Reconnects the remote nodes, if there are any; see {@link RemoteNodeHandover}. */
    CONNECT,
    COMPARE,
    THAW,
    DONE;

    boolean asksTheManager() {
      return switch (this) {
        case FREEZE, REFREEZE, LOAD, CONNECT, COMPARE, THAW -> true;
        case STOP, PREPARE, START, DONE -> false;
      };
    }
  }

  public static Optional<TakeoverJournal> read() throws AdminException {
    if (!Files.exists(FILE)) {
      return Optional.empty();
    }
    Element stored = SavedCib.read(FILE.toString());
    try {
      return Optional.of(
          new TakeoverJournal(
              PacemakerOrSystole.valueOf(stored.attribute("to", "")),
              TakeoverJournal.Step.valueOf(stored.attribute("next", "")),
              stored.id(),
              Values.isTrue(stored.attribute("maintenance", "")),
              stored.child("cib").orElseThrow(IllegalArgumentException::new)));
    } catch (IllegalArgumentException e) {
      throw new AdminException(
          Kind.DATA,
          FILE + " is no journal of this version",
          "Finish with the version that began.");
    }
  }

  TakeoverJournal advanced(Element saved) {
    TakeoverJournal.Step following =
        switch (next) {
          case FREEZE, REFREEZE -> TakeoverJournal.Step.STOP;
          case STOP -> TakeoverJournal.Step.PREPARE;
          case PREPARE -> TakeoverJournal.Step.START;
          case START -> TakeoverJournal.Step.LOAD;
          case LOAD ->
              RemoteNodeHandover.isNeeded(Services.present(saved))
                  ? TakeoverJournal.Step.CONNECT
                  : TakeoverJournal.Step.COMPARE;
          case CONNECT -> TakeoverJournal.Step.COMPARE;
          case COMPARE -> TakeoverJournal.Step.THAW;
          case THAW, DONE -> TakeoverJournal.Step.DONE;
        };
    return new TakeoverJournal(to, following, id, maintenance, saved);
  }

  /** The takeover that undoes this one, and returns the cluster to the previous manager. */
  public TakeoverJournal reversed() {
    TakeoverJournal.Step first =
        switch (next) {
          case FREEZE -> TakeoverJournal.Step.THAW;
          case STOP, PREPARE, START, LOAD, COMPARE -> TakeoverJournal.Step.STOP;
          case CONNECT, REFREEZE -> TakeoverJournal.Step.REFREEZE;
          case THAW, DONE -> TakeoverJournal.Step.FREEZE;
        };
    return new TakeoverJournal(to.other(), first, id + "-back", maintenance, cib);
  }

  void store() throws AdminException {
    try {
      if (next == TakeoverJournal.Step.DONE) {
        Files.deleteIfExists(FILE);
      } else {
        PrivateFiles.durableFolder(FOLDER);
        PrivateFiles.replace(
            FILE,
            Xml.writeIndented(
                Element.of(
                        "takeover",
                        "id",
                        id,
                        "to",
                        to.name(),
                        "next",
                        next.name(),
                        "maintenance",
                        Boolean.toString(maintenance))
                    .plus(cib)));
      }
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "cannot write " + FILE + ": " + e, "Run this as root.");
    }
  }
}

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
 * The progress of a takeover from one cluster manager by the other. It is stored before each step.
 *
 * @param id the name of the folder that keeps the old state on each node
 * @param maintenance the administrator's own value of {@code maintenance-mode}
 * @param cib the CIB with its status, from the manager that is replaced
 */
public record Journal(Manager to, Journal.Step next, String id, boolean maintenance, Element cib) {
  public static final Path FOLDER = Path.of("/var/lib/systole-takeover");

  private static final Path FILE = FOLDER.resolve("journal.xml");

  /** The steps in order. Between the ends of FREEZE and THAW, no failure is recovered. */
  public enum Step {
    FREEZE,
    /** Used only to go back from {@link #CONNECT}, where the manager would stop guests. */
    REFREEZE,
    STOP,
    PREPARE,
    START,
    LOAD,
    /** Used only if there are remote nodes; see {@link RemoteHandover}. */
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

  public static Optional<Journal> read() throws AdminException {
    if (!Files.exists(FILE)) {
      return Optional.empty();
    }
    Element stored = SavedCib.read(FILE.toString());
    try {
      return Optional.of(
          new Journal(
              Manager.valueOf(stored.attribute("to", "")),
              Journal.Step.valueOf(stored.attribute("next", "")),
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

  Journal advanced(Element saved) {
    Journal.Step following =
        switch (next) {
          case FREEZE, REFREEZE -> Journal.Step.STOP;
          case STOP -> Journal.Step.PREPARE;
          case PREPARE -> Journal.Step.START;
          case START -> Journal.Step.LOAD;
          case LOAD ->
              RemoteHandover.isNeeded(Services.present(saved))
                  ? Journal.Step.CONNECT
                  : Journal.Step.COMPARE;
          case CONNECT -> Journal.Step.COMPARE;
          case COMPARE -> Journal.Step.THAW;
          case THAW, DONE -> Journal.Step.DONE;
        };
    return new Journal(to, following, id, maintenance, saved);
  }

  /** The journal that takes the cluster back from this step to the previous manager. */
  public Journal reversed() {
    Journal.Step first =
        switch (next) {
          case FREEZE -> Journal.Step.THAW;
          case STOP, PREPARE, START, LOAD, COMPARE -> Journal.Step.STOP;
          case CONNECT, REFREEZE -> Journal.Step.REFREEZE;
          case THAW, DONE -> Journal.Step.FREEZE;
        };
    return new Journal(to.other(), first, id + "-back", maintenance, cib);
  }

  void store() throws AdminException {
    try {
      if (next == Journal.Step.DONE) {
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

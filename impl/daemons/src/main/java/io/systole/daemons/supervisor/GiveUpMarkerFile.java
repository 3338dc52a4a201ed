package io.systole.daemons.supervisor;

import com.google.common.primitives.Longs;
import io.systole.cib.store.FolderOperations;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file in the state folder that records when a supervisor gave up on a failing role. The file is
 * still there after the peers have fenced the node. The disk may be faulty, so each access has a
 * time limit.
 */
record GiveUpMarkerFile(RoleContext context) {

  private static final String FILE = "gave-up";

  void set() {
    byte[] now = (context.platform().nowMillis() + "\n").getBytes(StandardCharsets.US_ASCII);
    var _ =
        tried(() -> {
          FolderOperations files = disk().folder(state());
          files.write(FILE, now);
          files.sync(FILE);
          files.syncFolder();
          return Optional.empty();
        });
  }

  /** Deletes the file, and returns how many milliseconds ago the supervisor gave up. */
  Optional<Long> take() {
    return tried(() -> {
      if (!disk().exists(state().resolve(FILE))) {
        return Optional.empty();
      }
      FolderOperations files = disk().folder(state());
      String text = new String(files.read(FILE), StandardCharsets.US_ASCII).strip();
      files.delete(FILE);
      return Optional.ofNullable(Longs.tryParse(text))
          .map(then -> context.platform().nowMillis() - then);
    });
  }

  private Optional<Long> tried(Disk.Work<Optional<Long>> work) {
    try {
      return disk().inTime(work);
    } catch (IOException e) {
      context.log().warning(state().resolve(FILE) + " can't be used: " + e);
      return Optional.empty();
    }
  }

  private Disk disk() {
    return context.platform().disk();
  }

  private Path state() {
    return context.configuration().state();
  }
}

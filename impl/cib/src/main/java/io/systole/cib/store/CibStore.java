package io.systole.cib.store;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.CibException;
import io.systole.cib.lineage.StoredCib;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the latest versions (generations) of a CIB in a folder, one file each. A save writes a
 * temporary file, syncs and renames it, and then syncs the folder. So each generation is either
 * complete or absent. Older generations are removed only after the save. Not thread-safe.
 */
public final class CibStore {

  /** How many versions of the CIB are kept on disk. */
  public static final int GENERATIONS = 10;

  private static final String TEMPORARY = "cib.tmp";
  private static final Pattern FILE = Pattern.compile("cib-([0-9]{1,18})\\.xml");
  private static final Pattern ANY = Pattern.compile("cib-([0-9]{1,18})\\.xml(\\.damaged-[0-9]+)?");

  private final FolderOperations files;
  private long generation;

  public CibStore(FolderOperations files) {
    this.files = files;
  }

  /**
   * Loads the newest intact CIB file and syncs it to stable storage. Damaged files that are newer
   * are renamed. Call this before the first save.
   */
  public LoadResult load() {
    try {
      files.delete(TEMPORARY);
      generation = greatest(ANY);
      ImmutableList.Builder<LoadResult.Damage> damaged = ImmutableList.builder();
      Optional<StoredCib> found = Optional.empty();
      for (String name : generations().values()) {
        try {
          found = Optional.of(StoredCibFormat.read(files.read(name)));
          makeSafe(name);
          break;
        } catch (CibException e) {
          damaged.add(keepAside(name, e));
        }
      }
      return new LoadResult.Loaded(found, damaged.build());
    } catch (IOException e) {
      return new LoadResult.Failed(
          lenientFormat("the CIB in %s can't be read: %s", files, e),
          "check that the folder is there, mounted, and this user's");
    }
  }

  /** Opens the store for configurations that were set aside. Both stores use the same folder. */
  public SetAsideCibStore aside() {
    return new SetAsideCibStore(files);
  }

  /** Saves {@code stored} in a new file, and then removes the oldest files. */
  public SaveResult save(StoredCib stored) {
    long next = generation + 1;
    try {
      files.write(TEMPORARY, StoredCibFormat.write(stored));
      files.sync(TEMPORARY);
      files.rename(TEMPORARY, name(next));
      // The new file exists already, so its number stays used even if the sync fails.
      generation = next;
      files.syncFolder();
    } catch (IOException e) {
      return new SaveResult.Failed(
          lenientFormat("the CIB can't be saved in %s: %s%s", files, e, freed()),
          "free space there, and check the disk; the last saved CIB is still whole");
    }
    return new SaveResult.Saved(next, removeOld());
  }

  /**
   * Syncs a loaded file and its folder, because other nodes are about to rely on this CIB. A
   * process that was killed during a save may have left the file readable but not on stable
   * storage.
   */
  private void makeSafe(String name) throws IOException {
    files.sync(name);
    files.syncFolder();
  }

  /** Deletes the temporary file. Returns "", or a suffix for the error message if that fails. */
  private String freed() {
    try {
      files.delete(TEMPORARY);
      return "";
    } catch (IOException e) {
      return "; nor could the attempt be removed: " + e;
    }
  }

  private Optional<String> removeOld() {
    try {
      for (Map.Entry<Long, String> file : generations().entrySet()) {
        if (file.getKey() <= generation - GENERATIONS) {
          files.delete(file.getValue());
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(lenientFormat("old CIBs in %s can't be removed: %s", files, e));
    }
  }

  private LoadResult.Damage keepAside(String name, CibException reason) throws IOException {
    ImmutableList<String> taken = files.list();
    int number = 1;
    while (taken.contains(name + ".damaged-" + number)) {
      number++;
    }
    String aside = name + ".damaged-" + number;
    files.rename(name, aside);
    files.syncFolder();
    return new LoadResult.Damage(name, aside, reason.getMessage());
  }

  private ImmutableSortedMap<Long, String> generations() throws IOException {
    ImmutableSortedMap.Builder<Long, String> found =
        ImmutableSortedMap.<Long, String>reverseOrder();
    for (String name : files.list()) {
      Matcher file = FILE.matcher(name);
      if (file.matches() && name.equals(name(Long.parseLong(file.group(1))))) {
        found.put(Long.parseLong(file.group(1)), name);
      }
    }
    return found.buildOrThrow();
  }

  private long greatest(Pattern names) throws IOException {
    long greatest = 0;
    for (String name : files.list()) {
      Matcher file = names.matcher(name);
      if (file.matches()) {
        greatest = Math.max(greatest, Long.parseLong(file.group(1)));
      }
    }
    return greatest;
  }

  private static String name(long generation) {
    return "cib-" + generation + ".xml";
  }
}

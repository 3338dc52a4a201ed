package io.systole.cib.store;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores the configurations that were set aside, one file each. A configuration is set aside when
 * two partitions have both made changes and the other partition's configuration wins. This class
 * can dismiss (rename) a file, but only an administrator deletes one. Not thread-safe.
 */
public final class SetAsideCibStore {

  private static final String PREFIX = "aside-";
  private static final String SUFFIX = ".xml";
  private static final String TEMPORARY = "aside.tmp";

  private final FolderOperations files;
  private final List<Cib> unsaved = new ArrayList<>();

  public SetAsideCibStore(FolderOperations files) {
    this.files = files;
  }

  /** Queues a configuration for the next {@link #save}. */
  public void add(Cib cib) {
    unsaved.add(cib);
  }

  /** Puts the added configurations on stable storage. Returns whether there were any. */
  public boolean save() throws IOException {
    for (Cib cib : unsaved) {
      files.write(TEMPORARY, Xml.writeIndented(cib.root()).getBytes(StandardCharsets.UTF_8));
      files.sync(TEMPORARY);
      files.rename(TEMPORARY, name(cib));
      files.syncFolder();
    }
    boolean any = !unsaved.isEmpty();
    unsaved.clear();
    return any;
  }

  /** The file name for a configuration, made of its version and the start of its digest. */
  public static String name(Cib cib) {
    return PREFIX
        + cib.version()
        + "-"
        + cib.configurationDigest().toString().substring(0, 8)
        + SUFFIX;
  }

  /** The sorted names of the saved files, except those that {@code dismiss} has renamed. */
  public ImmutableList<String> names() throws IOException {
    return files.list().stream()
        .filter(name -> name.startsWith(PREFIX) && name.endsWith(SUFFIX))
        .sorted()
        .collect(toImmutableList());
  }

  /** Reads one of {@link #names}. */
  public Element read(String name) throws IOException {
    try {
      return Xml.parse(files.read(name), XmlLimits.FILE);
    } catch (XmlException e) {
      throw new IOException(name + " is damaged: " + e.getMessage(), e);
    }
  }

  /** Renames a file so that {@link #names} omits it. Returns the new name, if the file exists. */
  public Optional<String> dismiss(String name) throws IOException {
    if (!names().contains(name)) {
      return Optional.empty();
    }
    String dismissed = "dismissed-" + name.substring(PREFIX.length());
    files.rename(name, dismissed);
    files.syncFolder();
    return Optional.of(dismissed);
  }
}

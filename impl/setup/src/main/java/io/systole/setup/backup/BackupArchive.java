package io.systole.setup.backup;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.secrets.SecretCopies;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.Finding;
import io.systole.cib.schema.CibSchemas;
import io.systole.kernel.NodeName;
import io.systole.node.secrets.Secrets;
import io.systole.setup.nodes.NodeFileContent;
import io.systole.setup.nodes.NodeFiles;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The file of a backup: a compressed tar file. Its first entry, {@code manifest.xml}, lists all
 * others with their digests. Only the manifest decides where a file is restored.
 */
public final class BackupArchive {

  /** The format version. Raise it when an older Systole would restore a new archive wrongly. */
  static final int FORMAT = 2;

  /** The format version of an archive without a store. Older versions of Systole can read it. */
  private static final int WITHOUT_STORE = 1;

  static final String MANIFEST = "manifest.xml";

  private static final String CIB = "cib.xml";

  /** An absolute path without empty parts, trailing white space or control characters. */
  private static final String PLAIN_PATH = "(/[^/\\\\\\p{Cc}]++)++(?<!\\s)";

  private static final int MAX_PATH_LENGTH = 1024;

  private final Path file;
  private final SequencedMap<String, byte[]> entries;

  private BackupArchive(Path file, SequencedMap<String, byte[]> entries) {
    this.file = file;
    this.entries = entries;
  }

  /** Writes a backup. Fails for a backup that {@link #read} would refuse. */
  public static void write(Backup backup, Path file, boolean replace) throws AdminException {
    checkTarget(file, replace);
    SequencedMap<String, byte[]> entries = entries(backup);
    Backup _ = new BackupArchive(file, new LinkedHashMap<>(entries)).backup(backup.store());
    if (entries.size() > TarFile.MAX_ENTRIES
        || entries.values().stream().mapToLong(bytes -> bytes.length).sum()
            > TarFile.MAX_BYTES / 2) {
      throw new AdminException(Kind.DATA, "the cluster's files are too large for a backup", "");
    }
    try {
      TarFile.write(file, entries, backup.store(), backup.origin().time());
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "cannot write " + file + ": " + InputFiles.reason(e), "");
    }
  }

  /** Reads a backup, and checks all of it. */
  public static Backup read(Path file) throws AdminException {
    TarFile.Contents contents = TarFile.read(file);
    return new BackupArchive(file, contents.entries()).backup(contents.store());
  }

  /** Checks the file of a backup or of a store snapshot, and returns the saved store. */
  public static VerifiedStoreSnapshot storeIn(Path file) throws AdminException {
    if (!TarFile.isTar(file)) {
      return VerifiedStoreSnapshot.of(file);
    }
    return read(file)
        .store()
        .orElseThrow(() ->
            new AdminException(
                Kind.DATA, file + " is a backup without a store", "Nothing was changed."));
  }

  /** Fails if the target exists, unless it is a plain file and may be replaced. */
  public static void checkTarget(Path file, boolean replace) throws AdminException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !(replace && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))) {
      throw new AdminException(
          Kind.EXISTS, file + " is there already", "Name another file. --force replaces a file.");
    }
  }

  static AdminException invalid(Path file, String reason) {
    return new AdminException(
        Kind.DATA, file + " is no valid backup: " + reason, "Nothing was changed.");
  }

  static SequencedMap<String, byte[]> entries(Backup backup) {
    BackupArchive archive = new BackupArchive(Path.of(""), new LinkedHashMap<>());
    Element.Builder manifest =
        Element.builder("systole-backup")
            .attribute("format", backup.store().isPresent() ? FORMAT : WITHOUT_STORE)
            .attribute("cluster", backup.origin().cluster())
            .attribute("time", backup.origin().time().toString())
            .attribute("version", backup.origin().version())
            .child(archive.put(Element.of("cib"), CIB, utf8(Xml.writeIndented(backup.cib()))));
    for (SecretCopies.Secret secret : backup.secrets()) {
      manifest.child(
          archive.put(
              Element.of("secret", "resource", secret.resource(), "parameter", secret.parameter()),
              "secrets/" + secret.resource() + "/" + secret.parameter(),
              utf8(secret.value())));
    }
    backup.nodes().forEach(node -> manifest.child(archive.put(node)));
    backup.store().ifPresent(store -> manifest.child(listed(store)));
    archive.entries.putFirst(MANIFEST, utf8(Xml.writeIndented(manifest.build())));
    return archive.entries;
  }

  private static Element listed(VerifiedStoreSnapshot store) {
    return Element.of("store", "entry", TarFile.STORE, "checksum", store.summary().sha256());
  }

  private Element put(NodeFiles node) {
    Element.Builder listed =
        Element.builder("node")
            .attributes("name", node.node(), "configuration", node.configuration().toString())
            .attribute("sbd", Boolean.toString(node.sbd()));
    for (NodeFileContent one : node.files()) {
      NodeFileContent.Access access = one.access();
      Element described =
          Element.builder("file")
              .attributes("path", one.path().toString(), "mode", access.mode())
              .attributes("owner", access.owner(), "group", access.group())
              .build();
      listed.child(put(described, "nodes/" + node.node() + one.path(), one.content()));
    }
    return listed.build();
  }

  private Element put(Element listed, String name, byte[] content) {
    entries.put(name, content);
    return listed.with("entry", name).with("sha256", digest(content));
  }

  private Backup backup(Optional<VerifiedStoreSnapshot> store) throws AdminException {
    Element manifest = manifest();
    ImmutableList.Builder<SecretCopies.Secret> secrets = ImmutableList.builder();
    for (Element secret : manifest.children("secret")) {
      secrets.add(secret(secret));
    }
    ImmutableList.Builder<NodeFiles> nodes = ImmutableList.builder();
    for (Element node : manifest.children("node")) {
      nodes.add(node(node));
    }
    Backup backup =
        new Backup(origin(manifest), cib(manifest), secrets.build(), nodes.build(), store);
    if (!manifest
        .child("store")
        .map(one -> one.attribute("checksum", ""))
        .equals(store.map(one -> one.summary().sha256()))) {
      throw invalid(file, "its " + TarFile.STORE + " is missing, or is not that of the manifest");
    }
    if (!entries.isEmpty()) {
      throw invalid(file, "the manifest does not list " + entries.firstEntry().getKey());
    }
    checkNodes(backup);
    for (SecretCopies.Name name : SecretCopies.named(backup.cib())) {
      if (backup.secrets().stream().noneMatch(secret -> secret.name().equals(name))) {
        throw invalid(file, "it lacks the secret " + name.parameter() + " of " + name.resource());
      }
    }
    return backup;
  }

  private Element manifest() throws AdminException {
    byte[] bytes = entries.remove(MANIFEST);
    if (bytes == null) {
      throw invalid(file, "it has no " + MANIFEST);
    }
    Element manifest = xml(MANIFEST, bytes);
    if (!manifest.is("systole-backup") || !manifest.has("format")) {
      throw invalid(file, MANIFEST + " is not Systole's");
    }
    String format = manifest.attribute("format", "");
    if (!format.equals(Integer.toString(FORMAT))
        && !format.equals(Integer.toString(WITHOUT_STORE))) {
      throw new AdminException(
          Kind.DATA,
          String.format(
              Locale.ROOT,
              "%s has format %s, and this version reads up to format %d",
              file,
              format,
              FORMAT),
          "Install the version that wrote it: " + manifest.attribute("version", "a newer one"));
    }
    return manifest;
  }

  private Backup.Origin origin(Element manifest) throws AdminException {
    try {
      return new Backup.Origin(
          manifest.attribute("cluster", ""),
          Instant.parse(manifest.attribute("time", "")),
          manifest.attribute("version", ""));
    } catch (DateTimeParseException e) {
      throw invalid(file, "the manifest has no time");
    }
  }

  private Element cib(Element manifest) throws AdminException {
    Element cib = xml(CIB, take(manifest.child("cib").orElse(Element.of("cib", "entry", CIB))));
    try {
      Optional<Finding> error =
          CibSchemas.shared().judge(Cib.of(cib).root()).stream()
              .filter(Finding::isError)
              .findFirst();
      if (error.isPresent()) {
        throw invalid(file, "its CIB is invalid: " + error.get());
      }
      return cib;
    } catch (CibException e) {
      throw invalid(file, "its CIB is invalid: " + e.getMessage());
    }
  }

  private SecretCopies.Secret secret(Element listed) throws AdminException {
    try {
      return new SecretCopies.Secret(
          Secrets.checkedName(listed.attribute("resource", "")),
          Secrets.checkedName(listed.attribute("parameter", "")),
          new String(take(listed), StandardCharsets.UTF_8));
    } catch (Secrets.SecretException e) {
      throw invalid(file, String.valueOf(e.getMessage()));
    }
  }

  private NodeFiles node(Element listed) throws AdminException {
    ImmutableList.Builder<NodeFileContent> files = ImmutableList.builder();
    for (Element one : listed.children("file")) {
      Path path = path(one.attribute("path", ""));
      NodeFileContent.Access access =
          new NodeFileContent.Access(
              one.attribute("mode", ""), one.attribute("owner", ""), one.attribute("group", ""));
      byte[] content = take(one);
      if (!access.isPlain() || content.length > NodeFilesAndUnits.MAX_FILE_BYTES) {
        throw invalid(file, path + " has a wrong mode, owner or size");
      }
      files.add(NodeFileContent.of(path, access, content));
    }
    return new NodeFiles(
        listed.attribute("name", ""),
        path(listed.attribute("configuration", "")),
        files.build(),
        listed.attribute("sbd", "").equals("true"));
  }

  private void checkNodes(Backup backup) throws AdminException {
    try {
      if (backup.nodes().isEmpty()) {
        throw new AdminException(Kind.DATA, "it has the files of no node", "");
      }
      List<String> members = backup.members();
      if (!members.stream().allMatch(NodeName::isValid)) {
        throw new AdminException(Kind.DATA, "a node has an invalid name", "");
      }
      for (NodeFiles node : backup.nodes()) {
        node.check(backup.origin().cluster());
        if (!members.contains(node.node())) {
          throw new AdminException(Kind.DATA, node.node() + " is no node of the cluster", "");
        }
      }
    } catch (AdminException e) {
      throw invalid(file, e.getMessage());
    }
  }

  private Path path(String text) throws AdminException {
    if (text.length() > MAX_PATH_LENGTH
        || !text.matches(PLAIN_PATH)
        || !Path.of(text).normalize().toString().equals(text)) {
      throw invalid(file, "'" + text + "' is no plain absolute path");
    }
    return Path.of(text);
  }

  private byte[] take(Element listed) throws AdminException {
    String name = listed.attribute("entry", "");
    byte[] content = entries.remove(name);
    if (content == null) {
      throw invalid(file, "it lacks '" + name + "'");
    }
    if (!digest(content).equals(listed.attribute("sha256", ""))) {
      throw invalid(file, name + " does not have the digest of the manifest");
    }
    return content;
  }

  private Element xml(String name, byte[] bytes) throws AdminException {
    try {
      return Xml.parse(bytes, XmlLimits.MESSAGE);
    } catch (XmlException e) {
      throw invalid(file, name + " is not well-formed: " + e.getMessage());
    }
  }

  private static String digest(byte[] content) {
    return Hashing.sha256().hashBytes(content).toString();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

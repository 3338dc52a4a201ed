package io.systole.tools.pacemaker;

import com.google.common.collect.ImmutableList;
import io.systole.admin.agents.RemoteConnectionMetadata;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.schema.GrammarName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes the Pacemaker files that {@code pcs} and {@code crm} look for. Run by the build. */
public final class FilesForPcsAndCrmsh {

  private static final String DAEMON =
      """
      #!/bin/sh
      # Front ends ask Pacemaker's daemon of this name for its options, and which interfaces it has.
      case "$*" in
        metadata) exec /usr/lib/systole/bin/pacemakerd --metadata "${0##*/}" ;;
        version) echo "CRM Version: 3.0.0 (Systole)" ;;
        *) echo "usage: $0 metadata|version" >&2 && exit 64 ;;
      esac
      """;

  private static final String CONNECTION_AGENT =
      """
      #!/bin/sh
      # ocf:pacemaker:remote: the executor holds the connection, so this agent only has metadata.
      if [ "${1:-}" != meta-data ]; then
        echo "ocf-exit-reason:only the cluster can run ocf:pacemaker:remote" >&2
        exit 1
      fi
      cat <<'END'
      <?xml version="1.0"?>
      """
          + RemoteConnectionMetadata.METADATA
          + "END\n";

  /**
   * The schema against which {@code pcs} validates the XML output of commands. Systole ships this
   * lenient one, because the schema of an older Pacemaker release would reject its output. It
   * accepts any content within the result. The strict schemas are in {@code schemas/output}.
   */
  private static final String RESULT =
      """
      <grammar xmlns="http://relaxng.org/ns/structure/1.0">
        <start>
          <element name="pacemaker-result">
            <attribute name="api-version"/>
            <attribute name="request"/>
            <zeroOrMore>
              <element>
                <anyName><except><name>status</name></except></anyName>
                <ref name="any"/>
              </element>
            </zeroOrMore>
            <element name="status"><ref name="any"/></element>
          </element>
        </start>
        <define name="any">
          <zeroOrMore><attribute><anyName/></attribute></zeroOrMore>
          <mixed><zeroOrMore><element><anyName/><ref name="any"/></element></zeroOrMore></mixed>
        </define>
      </grammar>
      """;

  private FilesForPcsAndCrmsh() {}

  /** Writes Pacemaker's scripts and schemas below the root folder in {@code arguments[0]}. */
  public static void main(String[] arguments) throws IOException {
    Path root = Path.of(arguments[0]);
    Path daemons = Files.createDirectories(root.resolve("usr/lib/pacemaker"));
    for (String name : ImmutableList.of("based", "controld", "fenced", "schedulerd")) {
      writeProgram(daemons.resolve("pacemaker-" + name), DAEMON);
    }
    Path agents = Files.createDirectories(root.resolve("usr/lib/ocf/resource.d/pacemaker"));
    writeProgram(agents.resolve("remote"), CONNECTION_AGENT);
    Path schemas = Files.createDirectories(root.resolve("usr/share/pacemaker"));
    Files.writeString(
        Files.createDirectories(schemas.resolve("api")).resolve("api-result.rng"), RESULT);
    for (String name : GrammarName.texts()) {
      Files.writeString(
          schemas.resolve(name + ".rng"),
          CibSchemas.shared().grammar(GrammarName.of(name).orElseThrow()).inXmlSyntax());
    }
  }

  private static void writeProgram(Path file, String text) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}

package io.systole.admin.file;

import io.systole.admin.AdminException;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A configuration in both file formats: XML and commands.
 *
 * @param xml a whole XML document
 * @param commands one command per line
 */
public record Export(String xml, List<String> commands) {

  public static Export of(Element cib) throws AdminException {
    return new Export(
        Xml.writeIndented(ConfigurationFile.exported(cib)),
        CommandExport.of(cib).stream().map(CommandFile::line).toList());
  }

  /** The commands as a script that both a shell and {@code apply} can read. */
  public String script() {
    return commands.stream()
        .map(line -> line + "\n")
        .collect(Collectors.joining("", "#!/bin/sh\nset -e\n", ""));
  }
}

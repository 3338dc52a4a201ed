package io.systole.admin.file;

import io.systole.admin.AdminException;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.stream.Collectors;

/** A configuration in both file formats: a whole XML document, and a list of command lines. */
public record Export(String xml, List<String> commands) {

  public static Export of(Element cib) throws AdminException {
    return new Export(
        Xml.writeIndented(ConfigurationFile.exported(cib)),
        ConfigurationAsCommands.of(cib).stream().map(CommandFile::line).toList());
  }

  /** The commands as a script that both a shell and {@code apply} can read. */
  public String script() {
    return commands.stream()
        .map(line -> line + "\n")
        .collect(Collectors.joining("", "#!/bin/sh\nset -e\n", ""));
  }
}

package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** The option {@code --picture FILE}, with which a command writes an SVG picture to a file. */
public final class PictureFileOption {

  private static final String OPTION = "picture";

  private PictureFileOption() {}

  public static Option option(String description) {
    return CommandOptions.value(OPTION, "FILE", description);
  }

  public static boolean isAsked(CommandLine line) {
    return line.hasOption(OPTION);
  }

  public static void write(CommandLine line, Element svg) throws AdminException {
    try {
      Files.writeString(Path.of(line.getOptionValue(OPTION)), Xml.writeIndented(svg));
    } catch (IOException | InvalidPathException e) {
      throw new AdminException(
          AdminException.Kind.CANNOT_CREATE,
          "the picture can't be written: " + e,
          "Name another file.");
    }
  }
}

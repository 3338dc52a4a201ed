package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.AdminException;
import io.systole.admin.file.CommandFile;
import io.systole.testing.FileCluster;
import io.systole.tools.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs command lines on a {@link FileCluster}. */
public final class FileCommands {
  private final FileCluster cluster;

  public FileCommands(Path folder) throws IOException {
    cluster = new FileCluster(folder);
  }

  public Path file() {
    return cluster.file();
  }

  /** See {@link FileCluster#addAgent}. */
  public void addAgent(String path, String words) throws IOException {
    cluster.addAgent(path, words);
  }

  /** Runs a command line as a shell would split it. */
  public Invocation.Answer answer(String line) throws AdminException {
    return answer(CommandFile.parse(line).getFirst().words());
  }

  public Invocation.Answer answer(List<String> words) {
    return Invocation.answer(cluster::environment, words.toArray(String[]::new));
  }

  /** Runs command lines that have to succeed, and returns the output of the last. */
  public String run(String... lines) throws AdminException {
    String text = "";
    for (String line : lines) {
      Invocation.Answer answer = answer(line);
      assertEquals(ExitCode.OK, answer.code(), () -> line + "\n" + answer.text());
      text = answer.text();
    }
    return text;
  }

  /** The configuration as commands, without the head of the script. */
  public List<String> commands() throws AdminException {
    return run("export --output-as=commands")
        .lines()
        .skip(2)
        .map(line -> line.replaceFirst("^systole ", ""))
        .toList();
  }

  /** Lets the simulated cluster do what it would do. */
  public void settle() throws AdminException {
    String _ = run("simulate -S --in-place -x " + file());
  }
}

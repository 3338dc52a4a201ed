package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** A command without arguments that prints a list as lines of tab-separated columns. */
public record ListCommand<R extends Record>(
    Usage usage, Class<R> result, Question<R> question, Function<R, Stream<List<String>>> rows)
    implements ReadingCommand<R> {

  @FunctionalInterface
  public interface Question<R> {
    R ask(Session session) throws AdminException;
  }

  @Override
  public R ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return question.ask(context);
  }

  @Override
  public void print(Context context, CommandLine line, R list) {
    rows.apply(list).forEach(row -> context.terminal().line(String.join("\t", row)));
  }
}

package io.systole.conformance.tlc;

import com.google.common.collect.ImmutableList;
import io.systole.conformance.tla.Tla;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import tla2sany.semantic.OpDefNode;
import tlc2.TLCGlobals;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.value.IValue;
import tlc2.value.impl.Value;
import util.SimpleFilenameToStream;
import util.ToolIO;
import util.UniqueString;

/** The program that {@link TlcEvaluator} starts. It evaluates one operator per line of input. */
public final class TlcWorker {
  private TlcWorker() {}

  /** The arguments are the folder, the module and the model. */
  public static void main(String[] arguments) throws IOException {
    PrintStream out = takeStandardOutput();
    FastTool tool = load(arguments);
    BufferedReader questions =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = questions.readLine(); line != null; line = questions.readLine()) {
      out.println(answer(tool, ImmutableList.copyOf(line.split("\t", -1))));
      out.flush();
    }
  }

  /** Keeps TLC's own messages off the standard output, which the parent process parses. */
  public static PrintStream takeStandardOutput() {
    System.setOut(System.err);
    ToolIO.out = System.err;
    return new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
  }

  /** Loads a specification. The first arguments are its folder, its module and its model. */
  public static FastTool load(String[] arguments) {
    ToolIO.setUserDir(arguments[0]);
    TLCGlobals.setNumWorkers(1);
    FP64.Init();
    return new FastTool(arguments[0], arguments[1], arguments[2], new SimpleFilenameToStream());
  }

  public static OpDefNode operator(FastTool tool, String name) {
    OpDefNode operator = tool.getRootModule().getOpDef(UniqueString.uniqueStringOf(name));
    if (operator == null) {
      throw new IllegalArgumentException("there is no operator " + name);
    }
    return operator;
  }

  public static String oneLine(RuntimeException e) {
    return String.valueOf(e.getMessage()).replaceAll("[\\n\\r\\t]", " ");
  }

  private static String answer(FastTool tool, ImmutableList<String> question) {
    try {
      OpDefNode operator = operator(tool, question.get(0));
      Context context = Context.Empty;
      for (int i = 0; i < operator.getParams().length; i++) {
        context =
            context.cons(operator.getParams()[i], TlcValues.write(Tla.parse(question.get(i + 1))));
      }
      IValue value = tool.eval(operator.getBody(), context, TLCState.Empty);
      return "=" + TlcValues.read((Value) value);
    } catch (RuntimeException e) {
      return oneLine(e);
    }
  }
}

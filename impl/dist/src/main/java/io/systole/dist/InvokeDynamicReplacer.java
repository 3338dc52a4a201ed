package io.systole.dist;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Replaces the invokedynamic call sites of records and of type switches with calls of plain
 * methods. The JVM links such a call site at its first use, and a class archive cannot store the
 * linked code. So linking would slow down the start and the first failover of each process. See ADR
 * 26.
 */
public final class InvokeDynamicReplacer {
  private static final int FLAGS =
      ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

  private record Method(String name, MethodTypeDesc type, Consumer<CodeBuilder> body) {}

  private InvokeDynamicReplacer() {}

  /** Rewrites Systole's jars in the given folder. The jars must not be on this JVM's class path. */
  public static void main(String[] arguments) throws IOException {
    List<Path> jars;
    try (Stream<Path> all = Files.list(Path.of(arguments[0]))) {
      jars = all.filter(jar -> String.valueOf(jar.getFileName()).startsWith("systole-")).toList();
    }
    for (Path jar : jars) {
      Files.write(jar, rewriteJar(jar));
    }
  }

  private static byte[] rewriteJar(Path jar) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipFile in = new ZipFile(jar.toFile());
        ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (ZipEntry entry : Collections.list(in.entries())) {
        byte[] content = in.getInputStream(entry).readAllBytes();
        ZipEntry copy = new ZipEntry(entry.getName());
        copy.setTimeLocal(entry.getTimeLocal());
        out.putNextEntry(copy);
        out.write(entry.getName().endsWith(".class") ? rewrite(content) : content);
      }
    }
    return bytes.toByteArray();
  }

  static byte[] rewrite(byte[] classFile) {
    ClassModel type = ClassFile.of().parse(classFile);
    boolean isInterface = type.flags().has(AccessFlag.INTERFACE);
    List<Method> added = new ArrayList<>();
    ClassTransform calls =
        ClassTransform.transformingMethodBodies(
            InvokeDynamicReplacer::hasCallSite,
            (code, instruction) ->
                replacement(instruction, added.size())
                    .ifPresentOrElse(
                        method -> {
                          added.add(method);
                          code.invokestatic(
                              type.thisClass().asSymbol(),
                              method.name(),
                              method.type(),
                              isInterface);
                        },
                        () -> code.with(instruction)));
    ClassTransform bodies =
        ClassTransform.endHandler(builder ->
            added.forEach(method ->
                builder.withMethodBody(method.name(), method.type(), FLAGS, method.body())));
    // The first pass replaces the call sites. The second adds the methods that they call.
    byte[] calling = ClassFile.of().transformClass(type, calls);
    return ClassFile.of().transformClass(ClassFile.of().parse(calling), bodies);
  }

  private static boolean hasCallSite(MethodModel method) {
    return method.code().stream()
        .flatMap(code -> code.elementStream())
        .anyMatch(each -> replacement(each, 0).isPresent());
  }

  private static Optional<Method> replacement(CodeElement instruction, int number) {
    if (!(instruction instanceof InvokeDynamicInstruction site)) {
      return Optional.empty();
    }
    String name = site.name().stringValue();
    List<ConstantDesc> arguments = site.bootstrapArgs();
    Optional<Consumer<CodeBuilder>> body =
        switch (site.bootstrapMethod().owner().displayName() + "." + name) {
          case "ObjectMethods.equals" ->
              Optional.of(RecordBytecodeGenerator.of(arguments)::writeEquals);
          case "ObjectMethods.hashCode" ->
              Optional.of(RecordBytecodeGenerator.of(arguments)::writeHashCode);
          case "ObjectMethods.toString" ->
              Optional.of(RecordBytecodeGenerator.of(arguments)::writeToString);
          case "SwitchBootstraps.typeSwitch" ->
              arguments.stream()
                      .allMatch(label -> label instanceof ClassDesc type && !type.isPrimitive())
                  ? Optional.of(code -> writeSwitch(code, arguments))
                  : Optional.empty();
          default -> Optional.empty();
        };
    return body.map(code -> new Method(name + "$" + number, site.typeSymbol(), code));
  }

  /**
   * Generates the method that selects the case of a type switch. That method takes a value and a
   * start index. It searches {@code types} from that index, and returns the index of the first type
   * that fits the value. For null, it returns -1.
   */
  private static void writeSwitch(CodeBuilder code, List<ConstantDesc> types) {
    Label present = code.newLabel();
    code.aload(0).ifnonnull(present).iconst_m1().ireturn().labelBinding(present);
    for (int i = 0; i < types.size(); i++) {
      Label next = code.newLabel();
      code.aload(0).instanceOf((ClassDesc) types.get(i)).ifeq(next);
      code.iload(1).loadConstant(i).if_icmpgt(next);
      code.loadConstant(i).ireturn().labelBinding(next);
    }
    code.loadConstant(types.size()).ireturn();
  }
}

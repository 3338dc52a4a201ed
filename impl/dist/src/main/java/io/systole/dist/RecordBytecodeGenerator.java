package io.systole.dist;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** Generates static methods that replace a record's equals, hashCode and toString code. */
record RecordBytecodeGenerator(ClassDesc type, List<DirectMethodHandleDesc> fields) {
  private static final ClassDesc OBJECTS = ClassDesc.of("java.util.Objects");
  private static final ClassDesc BUILDER = ClassDesc.of("java.lang.StringBuilder");

  /** Reads the arguments of an invokedynamic call: record type, component names, getters. */
  static RecordBytecodeGenerator of(List<ConstantDesc> arguments) {
    return new RecordBytecodeGenerator(
        (ClassDesc) arguments.getFirst(),
        arguments.stream().skip(2).map(DirectMethodHandleDesc.class::cast).toList());
  }

  void writeEquals(CodeBuilder code) {
    Label same = code.newLabel();
    Label different = code.newLabel();
    code.aload(0).aload(1).if_acmpeq(same);
    code.aload(1).instanceOf(type).ifeq(different);
    code.aload(1).checkcast(type).astore(2);
    for (DirectMethodHandleDesc field : fields.reversed()) {
      ClassDesc value = erased(field);
      load(code, 0, field);
      load(code, 2, field);
      if (value.isPrimitive()) {
        code.invokestatic(
                utility(value), "compare", MethodTypeDesc.of(ConstantDescs.CD_int, value, value))
            .ifne(different);
      } else {
        code.invokestatic(
                OBJECTS, "equals", MethodTypeDesc.of(ConstantDescs.CD_boolean, value, value))
            .ifeq(different);
      }
    }
    code.labelBinding(same).iconst_1().ireturn();
    code.labelBinding(different).iconst_0().ireturn();
  }

  void writeHashCode(CodeBuilder code) {
    code.iconst_0();
    for (DirectMethodHandleDesc field : fields) {
      ClassDesc value = erased(field);
      load(code.loadConstant(31).imul(), 0, field);
      code.invokestatic(utility(value), "hashCode", MethodTypeDesc.of(ConstantDescs.CD_int, value))
          .iadd();
    }
    code.ireturn();
  }

  void writeToString(CodeBuilder code) {
    code.new_(BUILDER)
        .dup()
        .invokespecial(BUILDER, ConstantDescs.INIT_NAME, ConstantDescs.MTD_void);
    append(code, type.displayName().replaceFirst(".*\\$\\d*", "") + "[");
    String separator = "";
    for (DirectMethodHandleDesc field : fields) {
      append(code, separator + field.methodName() + "=");
      load(code, 0, field);
      code.invokevirtual(BUILDER, "append", MethodTypeDesc.of(BUILDER, erased(field)));
      separator = ", ";
    }
    append(code, "]");
    code.invokevirtual(BUILDER, "toString", MethodTypeDesc.of(ConstantDescs.CD_String)).areturn();
  }

  private void load(CodeBuilder code, int variable, DirectMethodHandleDesc field) {
    code.aload(variable).getfield(type, field.methodName(), field.invocationType().returnType());
  }

  private static void append(CodeBuilder code, String text) {
    code.loadConstant(text)
        .invokevirtual(BUILDER, "append", MethodTypeDesc.of(BUILDER, ConstantDescs.CD_String));
  }

  /** Widens byte and short to int, and any reference type to Object, for use in generated calls. */
  private static ClassDesc erased(DirectMethodHandleDesc field) {
    TypeKind kind = TypeKind.from(field.invocationType().returnType());
    return kind == TypeKind.BYTE || kind == TypeKind.SHORT
        ? ConstantDescs.CD_int
        : kind.upperBound();
  }

  private static ClassDesc utility(ClassDesc value) {
    return switch (TypeKind.from(value)) {
      case BOOLEAN -> ConstantDescs.CD_Boolean;
      case CHAR -> ConstantDescs.CD_Character;
      case BYTE, SHORT, INT -> ConstantDescs.CD_Integer;
      case LONG -> ConstantDescs.CD_Long;
      case FLOAT -> ConstantDescs.CD_Float;
      case DOUBLE -> ConstantDescs.CD_Double;
      case REFERENCE, VOID -> OBJECTS;
    };
  }
}

package io.systole.conformance;

import com.google.common.collect.ImmutableSet;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Stream;

/** Reflection on Java types, for the reader of traces and the writer of their schemas. */
public final class TypeReflection {

  private static final ImmutableSet<Type> NUMBERS =
      ImmutableSet.of(int.class, long.class, Integer.class, Long.class);

  private TypeReflection() {}

  public static Class<?> raw(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  public static Type at(Type generic, int index) {
    return ((ParameterizedType) generic).getActualTypeArguments()[index];
  }

  public static boolean isNumber(Type type) {
    return NUMBERS.contains(type);
  }

  /** The records and enums of a sealed interface, at any depth. */
  public static List<Class<?>> variants(Class<?> type) {
    return type.isRecord() || type.isEnum()
        ? List.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(one -> variants(one).stream()).toList();
  }

  /** Whether a trace writes the record as a bare value, as it does for a node's name. */
  public static boolean isWrapper(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    return components.length == 1
        && components[0].getName().equals("value")
        && Stream.of(type.getInterfaces()).noneMatch(Class::isSealed);
  }

  /**
   * Creates a record by its canonical constructor.
   *
   * @throws IllegalArgumentException if the constructor rejects the values
   */
  @SuppressForbidden("some parts of states are records of their packages alone")
  public static Object make(Class<?> type, Object[] values) {
    try {
      var constructor =
          type.getDeclaredConstructor(
              Stream.of(type.getRecordComponents())
                  .map(RecordComponent::getType)
                  .toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(String.valueOf(e.getCause()), e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a record has its canonical constructor: " + type, e);
    }
  }
}

package io.systole.kernel.trace;

import io.systole.kernel.OmittedIfEmpty;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The reflection data for writing a record class as JSON. It is computed once per class. */
final class RecordReflectionData {

  private static final ClassValue<RecordReflectionData> SHAPES =
      new ClassValue<>() {
        @Override
        protected RecordReflectionData computeValue(Class<?> type) {
          return new RecordReflectionData(type);
        }
      };

  private static final ClassValue<Boolean> HAS_TEXT =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          try {
            return type.getMethod("toString").getDeclaringClass() != Object.class;
          } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " has no toString()", e);
          }
        }
      };

  private final String name;
  private final String[] names;
  private final MethodHandle[] accessors;
  private final RecordComponent[] components;
  private final boolean variant;
  private final boolean wrapper;

  private RecordReflectionData(Class<?> type) {
    this.components = type.getRecordComponents();
    this.name = type.getSimpleName();
    this.names = Arrays.stream(components).map(RecordComponent::getName).toArray(String[]::new);
    this.accessors =
        Arrays.stream(components).map(c -> accessor(type, c)).toArray(MethodHandle[]::new);
    this.variant = implementsSealed(type);
    this.wrapper = !variant && components.length == 1 && components[0].getName().equals("value");
  }

  static RecordReflectionData of(Class<?> type) {
    return SHAPES.get(type);
  }

  static String text(Object value) {
    if (!HAS_TEXT.get(value.getClass())) {
      throw new IllegalArgumentException(
          "a trace can't hold a "
              + value.getClass().getName()
              + ": make it a record or give it a toString()");
    }
    return value.toString();
  }

  String name() {
    return name;
  }

  int size() {
    return names.length;
  }

  String componentName(int index) {
    return names[index];
  }

  @Nullable Object component(int index, Record object) {
    try {
      return accessors[index].invokeExact((Object) object);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("could not read " + names[index] + " of a " + name, e);
    }
  }

  boolean omits(int index, @Nullable Object value) {
    return (Optional.empty().equals(value) || Long.valueOf(0).equals(value))
        && components[index].isAnnotationPresent(OmittedIfEmpty.class);
  }

  /** Whether the record implements a sealed interface, so the JSON must name the record's type. */
  boolean isVariant() {
    return variant;
  }

  /** Whether the record only wraps a single value, as {@code NodeName} does. */
  boolean isWrapper() {
    return wrapper;
  }

  boolean isWord(Record object) {
    return wrapper && component(0, object) instanceof String;
  }

  private static MethodHandle accessor(Class<?> type, RecordComponent component) {
    try {
      // Use a private lookup, because the record class may not be public.
      return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
          .unreflect(component.getAccessor())
          .asType(MethodType.methodType(Object.class, Object.class));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("could not look into " + type.getName(), e);
    }
  }

  private static boolean implementsSealed(Class<?> type) {
    for (Class<?> parent : type.getInterfaces()) {
      if (parent.isSealed() || implementsSealed(parent)) {
        return true;
      }
    }
    return false;
  }
}

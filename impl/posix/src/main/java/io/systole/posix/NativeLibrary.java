package io.systole.posix;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A C library. */
@SuppressWarnings("restricted") // calling C is what it is for
public final class NativeLibrary {

  private static final Linker LINKER = Linker.nativeLinker();

  private static final BiFunction<String, Arena, SymbolLookup> LOADER = SymbolLookup::libraryLookup;

  private final String name;
  private final String remedy;
  private final SymbolLookup symbols;

  private NativeLibrary(String name, String remedy, SymbolLookup symbols) {
    this.name = name;
    this.remedy = remedy;
    this.symbols = symbols;
  }

  /**
   * Opens a library for as long as the process lives.
   *
   * @param file the library's name for the dynamic loader, with its version
   * @param remedy the advice for the case that the library is missing or too old
   * @throws MissingLibraryException if the library is missing
   */
  public static NativeLibrary open(String file, String remedy) {
    try {
      return new NativeLibrary(file, remedy, LOADER.apply(file, Arena.global()));
    } catch (IllegalArgumentException e) {
      throw new MissingLibraryException("the library " + file + " can't be loaded; " + remedy, e);
    }
  }

  /** The C library of the process itself. */
  public static NativeLibrary standard() {
    return new NativeLibrary("libc", "run a system with POSIX", LINKER.defaultLookup());
  }

  /** Returns the remedy if a missing library caused the failure. */
  public static Optional<String> missing(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof MissingLibraryException) {
        return Optional.of(String.valueOf(cause.getMessage()));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a handle to a function of this library.
   *
   * @throws MissingLibraryException if the library has no function of that name
   */
  public MethodHandle function(
      String symbol, FunctionDescriptor descriptor, Linker.Option... options) {
    return LINKER.downcallHandle(address(symbol), descriptor, options);
  }

  /** Returns the address of a function of this library; throws if the library lacks it. */
  public MemorySegment address(String symbol) {
    return symbols
        .find(symbol)
        .orElseThrow(() ->
            new MissingLibraryException(
                "the library " + name + " has no " + symbol + "; " + remedy, null));
  }

  /** Wraps an exception from calling C. C functions do not throw, so the cause is a bug. */
  public static IllegalStateException broken(String function, Throwable cause) {
    return new IllegalStateException(function + " can't be called", cause);
  }

  /** A library is not installed, or is too old. */
  public static final class MissingLibraryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MissingLibraryException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}

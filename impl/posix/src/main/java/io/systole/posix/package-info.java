/**
 * Operating system functions that Java lacks: accounts, signals, limits and C libraries.
 *
 * <p>{@link io.systole.posix.Accounts}, {@link io.systole.posix.ProcessResourceLimits} and {@link
 * io.systole.posix.Signals} load jnr-posix at their first call, which is slow. So the startup code
 * common to all processes must not call them; see docs/adr/0021. {@link
 * io.systole.posix.NativeLibrary} calls C functions by the Foreign Function API. {@link
 * io.systole.posix.ProcessIdentity} needs no native code.
 */
@NullMarked
package io.systole.posix;

import org.jspecify.annotations.NullMarked;

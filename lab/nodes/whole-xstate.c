/* Lets User-mode Linux 6.1 run on processors with AMX. Its kernel is started with this in LD_PRELOAD.
 *
 * It has room for 2,696 bytes of a process's registers, and Linux refuses to set fewer than the processor has.
 * Its processes cannot enable AMX, so the missing part is all zeros. Linux ignores what exceeds its own size. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <elf.h>
#include <linux/ptrace.h>
#include <string.h>
#include <sys/uio.h>

static long (*next_ptrace)(int, pid_t, void *, void *);

/* Too large for that kernel's stacks. It sets registers from one thread, and always with the same length. */
static char whole[1 << 16];

__attribute__((constructor)) static void find_next(void) {
  next_ptrace = dlsym(RTLD_NEXT, "ptrace");
}

long ptrace(int request, pid_t pid, void *address, void *data) {
  const struct iovec *part = data;
  if (request != PTRACE_SETREGSET || (long)address != NT_X86_XSTATE || part->iov_len > sizeof whole) {
    return next_ptrace(request, pid, address, data);
  }
  memcpy(whole, part->iov_base, part->iov_len);
  return next_ptrace(request, pid, address, &(struct iovec){whole, sizeof whole});
}

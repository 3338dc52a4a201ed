/*
 * systole-relay SOCKET IMAGE COMMAND [ARGUMENT...]: has a running daemon run a command.
 *
 * It ends with the command's status, or with DECLINED if the command needs a process of its own.
 * Source: ADR 24. The process is short, so it frees no memory.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "bytes.h"

enum { FAILED = 1, DISCONNECTED = 102, BROKEN_PIPE = 141, DECLINED = 199 };
enum { WELCOME_SECONDS = 1, LENGTH_BYTES = 4 };
enum { MAX_DOCUMENT_BYTES = 1 << 18, MAX_PIPED_BYTES = 1 << 21, MAX_FRAME_BYTES = 1 << 26 };

/* A caller that has a variable which begins with one of these needs a process that has it, too. */
static const char *const OWN_PROCESS[] = {"CIB_", "TZ", "SYSTOLE_TOOL_OPTIONS", NULL};
static const char *const PASSED_ON[] = {"OCF_RESOURCE_INSTANCE", "OCF_RESKEY_CRM_meta_on_node",
                                        "OCF_RESKEY_CRM_meta_preview", "DRBD_RESOURCE",
                                        "SYSTOLE_CONFIG", NULL};

struct call {
  const char *socket_path;
  const char *image;
  char **words; /* the command and its arguments */
  int daemon;
};

static bool starts_with(const char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Sends a frame without compression. Returns the text of the next frame, or NULL with errno. */
static const char *ask(int daemon, struct bytes message) {
  struct bytes frame = {0}, length = {0}, reply = {0};
  size_t size = message.size + 1;
  unsigned char head[] = {size >> 24 & 0xff, size >> 16 & 0xff, size >> 8 & 0xff, size & 0xff, 0};
  append(&frame, head, sizeof head);
  append(&frame, message.data, message.size);
  if (!send_all(daemon, frame) || !receive(daemon, &length, LENGTH_BYTES)) {
    return NULL;
  }
  size = 0;
  for (int place = 0; place < LENGTH_BYTES; place++) {
    size = size << 8 | (unsigned char)length.data[place];
  }
  if (size == 0 || size > MAX_FRAME_BYTES) {
    errno = EPROTO;
    return NULL;
  }
  return receive(daemon, &reply, size) ? reply.data + 1 : NULL;
}

/* With 0 seconds there is no limit. */
static bool limit_waits(int daemon, int seconds) {
  struct timeval limit = {.tv_sec = seconds};
  return setsockopt(daemon, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit) == 0 &&
         setsockopt(daemon, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit) == 0;
}

/* Whether a daemon answers that has exactly the caller's rights. */
static bool is_welcomed(struct call *call) {
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  struct ucred peer;
  socklen_t size = sizeof peer;
  if (strlen(call->socket_path) >= sizeof address.sun_path) {
    return false;
  }
  strcpy(address.sun_path, call->socket_path);
  call->daemon = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (call->daemon < 0 || !limit_waits(call->daemon, WELCOME_SECONDS) ||
      connect(call->daemon, (struct sockaddr *)&address, sizeof address) != 0 ||
      getsockopt(call->daemon, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
      peer.uid != geteuid()) {
    return false;
  }
  struct bytes hello = {0};
  append_text(&hello, "<hello role='launcher' version-min='1' version-max='1' codecs='none'/>");
  const char *reply = ask(call->daemon, hello);
  /* From here on the supervisor ends a daemon that hangs. */
  return reply && starts_with(reply, "<welcome") && limit_waits(call->daemon, 0);
}

static void append_value(struct bytes *request, const char *value, size_t size) {
  append_text(request, " value='");
  append_base64(request, value, size);
  append_text(request, "'/>");
}

static void append_variable(struct bytes *request, const char *name, const char *value) {
  append_text(request, "<variable name='");
  append_text(request, name);
  append_text(request, "'");
  append_value(request, value, strlen(value));
}

/* Of two variables with one name, the daemon takes the last. */
static struct bytes request_of(const struct call *call, const struct bytes *cib) {
  struct bytes request = {0};
  append_text(&request, "<request id='1'><command>");
  for (char **word = call->words; *word; word++) {
    append_text(&request, "<argument");
    append_value(&request, *word, strlen(*word));
  }
  append_variable(&request, "SYSTOLE_CONFIG", "/etc/systole/systole.xml");
  append_variable(&request, "SYSTOLE_HOME", call->image);
  for (const char *const *name = PASSED_ON; *name; name++) {
    const char *value = getenv(*name);
    if (value && *value) {
      append_variable(&request, *name, value);
    }
  }
  if (cib) {
    append_text(&request, "<cib-file");
    append_value(&request, cib->data, cib->size);
  }
  append_text(&request, "</command></request>");
  return request;
}

/* The text of the reply from the value of an attribute on. `start` is ` NAME="`. */
static const char *attribute(const char *reply, const char *start) {
  const char *found = strstr(reply, start);
  return found ? found + strlen(start) : "";
}

static int relay(const struct call *call, const struct bytes *cib) {
  const char *reply = ask(call->daemon, request_of(call, cib));
  int failure = errno;
  close(call->daemon); /* it may have the number of a closed standard output */
  if (!reply) {
    fprintf(stderr, "%s: no answer at %s: %s; the command may have taken effect\n", call->words[0],
            call->socket_path, failure == ECONNRESET ? "the daemon has ended" : strerror(failure));
    return DISCONNECTED;
  }
  const char *ran = strstr(reply, "<ran ");
  if (!ran) {
    return DECLINED;
  }
  /* A caller that has closed the descriptor wants only the status. */
  if (!write_all(STDOUT_FILENO, from_base64(attribute(ran, " out=\""))) && errno != EBADF) {
    if (errno == EPIPE) {
      return BROKEN_PIPE;
    }
    fprintf(stderr, "%s: cannot write the output: %s\n", call->words[0], strerror(errno));
    return FAILED;
  }
  /* A lost message must not hide the status, on which agents decide. */
  (void)write_all(STDERR_FILENO, from_base64(attribute(ran, " err=\"")));
  return atoi(attribute(ran, " exit=\""));
}

/* The text of a file that is small, plain ASCII, XML, and can be read again. Otherwise NULL. */
static char *document_in(const char *path) {
  struct stat status;
  struct bytes text = {0};
  if (stat(path, &status) != 0 || !S_ISREG(status.st_mode) ||
      !read_up_to(open(path, O_RDONLY | O_CLOEXEC), &text, MAX_DOCUMENT_BYTES) ||
      text.size == MAX_DOCUMENT_BYTES) {
    return NULL; /* the command's own process reports an error */
  }
  for (size_t place = 0; place < text.size; place++) {
    if (text.data[place] == 0 || text.data[place] & 0x80) {
      return NULL;
    }
  }
  return text.data[strspn(text.data, " \t\r\n")] == '<' ? text.data : NULL;
}

/* Gives cibadmin the text of its file in place of the name. */
static void include_document(char **words) {
  for (char **word = words; strcmp(words[0], "cibadmin") == 0 && word[1]; word++) {
    bool names_file = strcmp(*word, "-x") == 0 || strcmp(*word, "--xml-file") == 0;
    char *text = names_file && strcmp(word[1], "-") != 0 ? document_in(word[1]) : NULL;
    if (text) {
      word[0] = "--xml-text";
      word[1] = text;
      return;
    }
  }
}

/* Agents such as redis and galera call `CIB_file=<(cibadmin -Q) crm_mon` in each monitor. */
static bool shows_piped_cib(const char *command) {
  const char *path = getenv("CIB_file");
  struct stat status;
  return strcmp(command, "crm_mon") == 0 && path && stat(path, &status) == 0 &&
         S_ISFIFO(status.st_mode);
}

/* Starts the command anew, with a pipe that has the bytes `begun` and then the rest of `source`. */
static int run_with_new_pipe(const struct call *call, struct bytes begun, int source) {
  int ends[2];
  pid_t feeder = pipe(ends) == 0 ? fork() : -1;
  if (feeder == 0) {
    close(ends[0]);
    while (begun.size > 0 && write_all(ends[1], begun)) {
      begun.size = 0;
      if (!read_up_to(source, &begun, MAX_PIPED_BYTES)) {
        return FAILED;
      }
    }
    return 0;
  }
  char *file, *launcher;
  /* The variable SYSTOLE_TOOL_OPTIONS makes the next relay decline. */
  if (feeder > 0 && close(ends[1]) == 0 && asprintf(&file, "/dev/fd/%d", ends[0]) > 0 &&
      asprintf(&launcher, "%s/bin/%s", call->image, call->words[0]) > 0 &&
      setenv("CIB_file", file, true) == 0 && setenv("SYSTOLE_TOOL_OPTIONS", "", false) == 0) {
    execv(launcher, call->words);
  }
  fprintf(stderr, "%s: cannot start: %s\n", call->words[0], strerror(errno));
  return FAILED;
}

/* A pipe can be read only once, so a plain DECLINED would lose the CIB. */
static int relay_piped(const struct call *call) {
  struct bytes cib = {0};
  int source = open(getenv("CIB_file"), O_RDONLY | O_CLOEXEC);
  if (!read_up_to(source, &cib, MAX_PIPED_BYTES)) {
    return DECLINED;
  }
  if (cib.size == MAX_PIPED_BYTES) {
    close(call->daemon);
    return run_with_new_pipe(call, cib, source);
  }
  int status = relay(call, &cib);
  return status == DECLINED ? run_with_new_pipe(call, cib, source) : status;
}

static int count_own_variables(void) {
  int count = 0;
  for (char **variable = environ; *variable; variable++) {
    for (const char *const *prefix = OWN_PROCESS; *prefix; prefix++) {
      count += starts_with(*variable, *prefix);
    }
  }
  return count;
}

int main(int count, char **arguments) {
  if (count < 4) {
    fputs("usage: systole-relay SOCKET IMAGE COMMAND [ARGUMENT...]\n", stderr);
    return DECLINED;
  }
  /* A caller signals only the launcher. The end of the connection then cancels the command. */
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  struct call call = {.socket_path = arguments[1], .image = arguments[2], .words = arguments + 3};
  bool piped = shows_piped_cib(call.words[0]);
  if (count_own_variables() > (piped ? 1 : 0) || !is_welcomed(&call)) {
    return DECLINED;
  }
  if (piped) {
    return relay_piped(&call);
  }
  include_document(call.words);
  return relay(&call, NULL);
}

#include "bytes.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static const char DIGITS[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

static void reserve(struct bytes *into, size_t more) {
  if (into->size + more >= into->capacity) {
    into->capacity = 2 * into->size + more + 1;
    into->data = realloc(into->data, into->capacity);
    if (!into->data) {
      abort();
    }
  }
  into->data[into->size] = 0;
}

void append(struct bytes *into, const void *data, size_t size) {
  reserve(into, size);
  memcpy(into->data + into->size, data, size);
  into->size += size;
  into->data[into->size] = 0;
}

void append_text(struct bytes *into, const char *text) { append(into, text, strlen(text)); }

void append_base64(struct bytes *into, const void *data, size_t size) {
  const unsigned char *next = data;
  for (size_t place = 0; place < size; place += 3) {
    size_t left = size - place;
    unsigned bits = (unsigned)next[place] << 16 | (left > 1 ? (unsigned)next[place + 1] << 8 : 0) |
                    (left > 2 ? next[place + 2] : 0);
    char digits[] = {DIGITS[bits >> 18], DIGITS[bits >> 12 & 63],
                     left > 1 ? DIGITS[bits >> 6 & 63] : '=', left > 2 ? DIGITS[bits & 63] : '='};
    append(into, digits, sizeof digits);
  }
}

struct bytes from_base64(const char *text) {
  struct bytes plain = {0};
  size_t length = strspn(text, DIGITS);
  unsigned bits = 0, count = 0;
  reserve(&plain, length);
  for (size_t place = 0; place < length; place++) {
    bits = bits << 6 | (unsigned)(strchr(DIGITS, text[place]) - DIGITS);
    count += 6;
    if (count >= 8) {
      count -= 8;
      unsigned char byte = bits >> count & 0xff;
      append(&plain, &byte, 1);
    }
  }
  return plain;
}

bool read_up_to(int descriptor, struct bytes *into, size_t limit) {
  reserve(into, limit - into->size);
  while (into->size < limit) {
    ssize_t count = read(descriptor, into->data + into->size, limit - into->size);
    if (count > 0) {
      into->size += (size_t)count;
      into->data[into->size] = 0;
    } else if (count == 0 || errno != EINTR) {
      return count == 0;
    }
  }
  return true;
}

bool receive(int socket, struct bytes *into, size_t size) {
  if (!read_up_to(socket, into, size)) {
    return false;
  }
  errno = ECONNRESET;
  return into->size == size;
}

bool send_all(int socket, struct bytes data) {
  for (size_t done = 0; done < data.size;) {
    ssize_t count = send(socket, data.data + done, data.size - done, MSG_NOSIGNAL);
    if (count >= 0) {
      done += (size_t)count;
    } else if (errno != EINTR) {
      return false;
    }
  }
  return true;
}

bool write_all(int descriptor, struct bytes data) {
  for (size_t done = 0; done < data.size;) {
    ssize_t count = write(descriptor, data.data + done, data.size - done);
    if (count >= 0) {
      done += (size_t)count;
    } else if (errno == EAGAIN) {
      poll(&(struct pollfd){.fd = descriptor, .events = POLLOUT}, 1, -1);
    } else if (errno != EINTR) {
      return false;
    }
  }
  return true;
}

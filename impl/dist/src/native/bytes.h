/* Growing strings of bytes, their base64 form, and their way through descriptors. */
#pragma once
#include <stdbool.h>
#include <stddef.h>

/* After any function below, a zero byte follows the data. Without memory the process aborts. */
struct bytes {
  char *data;
  size_t size;
  size_t capacity;
};

void append(struct bytes *into, const void *data, size_t size);
void append_text(struct bytes *into, const char *text);
void append_base64(struct bytes *into, const void *data, size_t size);

/* Decodes up to the first character that is no digit of base64. */
struct bytes from_base64(const char *text);

/* These return false and set errno after an error. */

/* Reads until the end of the input, or until `into` has `limit` bytes. */
bool read_up_to(int descriptor, struct bytes *into, size_t limit);

/* Reads until `into` has `size` bytes. An earlier end is ECONNRESET. */
bool receive(int socket, struct bytes *into, size_t size);

/* Raises no SIGPIPE. */
bool send_all(int socket, struct bytes data);

/* Also waits for a descriptor that does not block. */
bool write_all(int descriptor, struct bytes data);

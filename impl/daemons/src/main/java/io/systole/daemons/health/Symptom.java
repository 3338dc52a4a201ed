package io.systole.daemons.health;

import java.util.Optional;

/**
 * Something that is wrong with the machine.
 *
 * @param color the value of its health attribute
 */
record Symptom(String color, String reason) {

  /** A symptom with which services cannot be expected to work. */
  static Optional<Symptom> red(String reason) {
    return Optional.of(new Symptom("red", reason));
  }

  static Optional<Symptom> yellow(String reason) {
    return Optional.of(new Symptom("yellow", reason));
  }
}

package io.systole.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TaskTest {

  @ParameterizedTest
  @EnumSource(Task.class)
  void eachTaskIsReadFromItsName(Task task) {
    assertEquals(task, Task.of(task.word()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Start", "migrate-to", "reload_agent", "status", " stop"})
  void anotherSpellingIsAnotherOperation(String word) {
    assertEquals(Task.OTHER, Task.of(word));
  }
}

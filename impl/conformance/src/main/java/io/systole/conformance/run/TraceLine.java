package io.systole.conformance.run;

import java.util.List;

/** One step of a trace: its position in the file, and its JSON fields. */
record TraceLine(TracePosition place, TraceValue fields) {
  /** Identifies one state machine, such as the election, in one run of a node's process. */
  record Life(String node, String machine, long incarnation) {
    Life of(String otherMachine) {
      return new Life(node, otherMachine, incarnation);
    }

    @Override
    public String toString() {
      return node + " " + machine;
    }
  }

  String node() {
    return fields.at("node").text();
  }

  String machine() {
    return fields.at("machine").text();
  }

  Life life() {
    return new Life(node(), machine(), fields.at("incarnation").number());
  }

  long seq() {
    return fields.at("seq").number();
  }

  String action() {
    return fields.at("action").text();
  }

  boolean is(String machine, String action) {
    return machine().equals(machine) && action().equals(action);
  }

  boolean isTaken() {
    return !fields.at("refused").isThere();
  }

  TraceValue args() {
    return fields.at("args");
  }

  TraceValue state() {
    return fields.at("state");
  }

  List<TraceValue> effects() {
    return fields.at("effects").items();
  }

  List<TraceValue> effects(String type) {
    return effects().stream().filter(effect -> effect.type().equals(type)).toList();
  }
}

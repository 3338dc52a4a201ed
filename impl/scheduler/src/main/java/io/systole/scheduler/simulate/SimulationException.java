package io.systole.scheduler.simulate;

/** A request to a simulation cannot be carried out. */
public final class SimulationException extends Exception {

  private static final long serialVersionUID = 1L;

  private final String remedy;

  SimulationException(String message, String remedy) {
    super(message);
    this.remedy = remedy;
  }

  public String remedy() {
    return remedy;
  }
}

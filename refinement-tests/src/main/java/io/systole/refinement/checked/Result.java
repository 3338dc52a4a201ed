package io.systole.refinement.checked;

/**
 * The result of a check that has passed.
 *
 * @param verdict of TLC, in a few words
 * @param steps that TLC took in a model; 0 for a mutant or a dropped guard
 * @param digest of the model's graph; empty if the graph is not compared with the code's
 */
public record Result(String verdict, long steps, String digest) {}

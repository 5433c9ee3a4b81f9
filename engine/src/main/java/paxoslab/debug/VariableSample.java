package paxoslab.debug;

import org.jspecify.annotations.Nullable;

/** A variable's value from an event on; null while the variable doesn't exist. */
public record VariableSample(int event, @Nullable String text) {}

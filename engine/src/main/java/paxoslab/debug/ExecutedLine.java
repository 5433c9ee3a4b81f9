package paxoslab.debug;

import java.util.List;
import paxoslab.wire.Place;

/**
 * One execution of a line.
 *
 * @param task the number of the task or callback that ran it
 * @param depth the depth of its method in the task's call stack, from 0
 * @param event the event that began the {@link NodeStep} in which it ran
 * @param inPoll true if it ran in the simulator's own call of status, min or max
 * @param locals the arguments if the line begins a method, the variables that it sets, and the
 *     variables, fields and results of calls that it reads
 */
public record ExecutedLine(
    Place place,
    String method,
    int task,
    int depth,
    int event,
    boolean inPoll,
    List<LineValue> locals,
    List<VariableChange> changes) {}

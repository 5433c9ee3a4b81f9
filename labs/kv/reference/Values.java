package kv.reference;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.api.Answer;
import kv.api.Operation;
import paxoslab.api.StateMachine;

/** The state machine: the keys' values, and each client's latest operation and result. */
class Values implements StateMachine<Operation, Answer, Values.State> {
  record State(List<Value> values, List<Done> latest) {}

  record Value(String key, String text) {}

  record Done(int clientId, int opId, Answer answer) {}

  private final Map<String, Value> values = new TreeMap<>();
  private final Map<Integer, Done> latest = new TreeMap<>();

  @Override
  public Answer apply(Operation operation) {
    Done done = latest.get(operation.clientId());
    if (done == null || done.opId() < operation.opId()) {
      Answer answer = new Answer(true, perform(operation.key(), operation));
      done = new Done(operation.clientId(), operation.opId(), answer);
      latest.put(operation.clientId(), done);
    }
    return done.answer();
  }

  private String perform(String key, Operation operation) {
    String before = values.containsKey(key) ? values.get(key).text() : "";
    String after =
        switch (operation.kind()) {
          case GET -> before;
          case PUT -> operation.value();
          case APPEND -> before + operation.value();
        };
    values.put(key, new Value(key, after));
    return after;
  }

  @Override
  public State save() {
    return new State(List.copyOf(values.values()), List.copyOf(latest.values()));
  }

  @Override
  public void restore(State saved) {
    values.clear();
    latest.clear();
    saved.values().forEach(value -> values.put(value.key(), value));
    saved.latest().forEach(done -> latest.put(done.clientId(), done));
  }
}

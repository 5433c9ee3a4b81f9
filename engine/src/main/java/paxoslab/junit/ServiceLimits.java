package paxoslab.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import paxoslab.diagnose.resources.DiskLeak;
import paxoslab.diagnose.resources.Spending;
import paxoslab.diagnose.resources.Spending.Resource;
import paxoslab.scenario.Supervisor;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Send;

/**
 * Limits a {@link Service}'s messages and disks. These fail like {@link Service#expect}, but their
 * reports show the messages by type and line, or one of the records.
 */
public final class ServiceLimits {
  private final Service<?> service;
  private final Supervisor supervisor;

  ServiceLimits(Service<?> service) {
    this.service = service;
    this.supervisor = service.supervisor;
  }

  /** Expects at most this many requests since an earlier {@link Service#requests}. */
  public void expectRequests(long since, long atMost) {
    Stream<TraceEvent> requests = supervisor.events().stream().filter(Send.class::isInstance);
    expectSent(Resource.REQUESTS, requests, since, atMost);
  }

  /** Expects at most this many messages since an earlier {@link Service#networkMessages}. */
  public void expectNetworkMessages(long since, long atMost) {
    expectSent(Resource.MESSAGES, service.cluster.resources().networkMessages(), since, atMost);
  }

  /** Expects at most this many characters since an earlier {@link Service#networkSize}. */
  public void expectNetworkSize(long since, long atMost) {
    expectSent(Resource.CHARACTERS, service.cluster.resources().networkMessages(), since, atMost);
  }

  /** Limits a server's {@link Service#diskSize}. */
  public void expectDiskSize(int server, long atMost) {
    expectStored(server, service.diskSize(server), atMost, "characters", DiskLeak::characters);
  }

  /** Limits the number of records of one of the lab's types on a server's disk. */
  public void expectOnDisk(int server, Class<? extends Record> type, long atMost) {
    expectStored(
        server,
        service.onDisk(server, type).size(),
        atMost,
        type.getSimpleName() + " values",
        write -> DiskRecords.recordsIn(write, type).size());
  }

  /** As {@link #expectOnDisk}, but equal records count once. */
  public void expectDistinctOnDisk(int server, Class<? extends Record> type, long atMost) {
    expectStored(
        server,
        Set.copyOf(service.onDisk(server, type)).size(),
        atMost,
        "different " + type.getSimpleName() + " values",
        write -> Set.copyOf(DiskRecords.recordsIn(write, type)).size());
  }

  private void expectSent(Resource resource, Stream<TraceEvent> messages, long since, long atMost) {
    List<TraceEvent> counted = new ArrayList<>();
    long total = 0;
    for (TraceEvent message : messages.toList()) {
      total += resource.amount(message);
      if (total > since) {
        counted.add(message);
      }
    }
    long used = total - since;
    String question =
        resource == Resource.CHARACTERS
            ? "Which parts of these messages does the receiver already have?"
            : "Which of these messages could you leave out, or send less often?";
    expect(
        used <= atMost,
        question,
        failure ->
            new Spending(supervisor.header(), supervisor.events(), resource, counted)
                .explain(failure, used, atMost, /* limitUnits= */ 0));
  }

  private void expectStored(
      int server, long used, long atMost, String unit, ToLongFunction<Disk> size) {
    String text =
        String.format(
            Locale.ROOT,
            "%s's disk still has %,d %s, but the limit is %,d",
            service.name(server),
            used,
            unit,
            atMost);
    expect(
        used <= atMost,
        "When does a server delete old data from its disk, and which data?",
        failure ->
            new DiskLeak(supervisor.header(), supervisor.events())
                .explain(failure.saying(text).at(failure.at(), server), size));
  }

  private void expect(boolean holds, String question, UnaryOperator<Finding> explain) {
    if (holds) {
      service.recordSuccess();
    } else if (!service.player.isPartial()) {
      supervisor.expectationFailed(explain.apply(service.failure("", question)));
    }
  }
}

package backup.hidden.gallery;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import backup.api.Teller;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;

/** Short runs for a lecture on replication. */
class Scenes {
  @Lesson(id = "one-deposit", title = "A deposit reaches the backup first")
  void deposit(@Servers(value = 3, clients = 1) Service<Teller> bank) {
    bank.run(seconds(3));
    bank.client(0).ask(c -> c.deposit("ada", 5));
    bank.await();
  }

  @Lesson(id = "split-brain", title = "Split brain", noted = "backup-first")
  void splitBrain(@Servers(value = 3, clients = 2) Service<Teller> bank) {
    bank.run(seconds(1));
    bank.client(0).ask(c -> c.deposit("ada", 5));
    bank.await();
    bank.partition("b0 c0 | v0 b1 c1");
    bank.run(seconds(2));
    bank.client(1).ask(c -> c.deposit("ada", 1));
    bank.await();
    bank.run(millis(100));
    bank.client(0).ask(c -> c.deposit("ada", 0));
    bank.run(seconds(1));
    bank.heal();
    bank.await();
  }
}

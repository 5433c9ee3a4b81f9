package paxoslab.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "Peer.start, ", "the constructor of Peer.Slot, "})
  void locationNamesItsLineWithOrWithoutAMethod(String method) {
    String location = method + "Zähler$1.java:41";

    assertThat(Location.parse(location).place()).contains(new Place("Zähler$1.java", 41));
    assertThat(Location.parse(location)).hasToString(location);
    assertThat(Location.parse(location).withoutMethod()).hasToString("Zähler$1.java:41");
    assertThat(Place.replaceAll("waits (" + location + ") at A.java:2.", "$"))
        .isEqualTo("waits ($) at $.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Peer.java", "Peer.java:-1", "Peer.java:99999999999"})
  void locationWithoutAValidLineHasNoPlaceButCanStillBeSplit(String file) {
    Location location = Location.parse("Peer.start, " + file);

    assertThat(location.place()).isEmpty();
    assertThat(location.withoutMethod()).hasToString(file);
    assertThat(location.methodOrLine()).isEqualTo("Peer.start");
  }
}

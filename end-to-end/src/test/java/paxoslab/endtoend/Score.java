package paxoslab.endtoend;

/** Points as a report shows them: {@code 40 / 70}. */
record Score(int earned, int points) {
  static Score parse(String shown) {
    String[] parts = shown.split("/", 2);
    return new Score(Integer.parseInt(parts[0].strip()), Integer.parseInt(parts[1].strip()));
  }

  /** Matches the score in a table, whatever its padding. */
  String regex() {
    return "\\b" + earned + " / +" + points + "\\b";
  }
}

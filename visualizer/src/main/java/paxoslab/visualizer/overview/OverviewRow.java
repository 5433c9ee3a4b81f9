package paxoslab.visualizer.overview;

import java.util.Comparator;
import java.util.List;

/**
 * A row of the overview: an instance, a node, or a kind of fault.
 *
 * @param instance the Paxos instance; -1 for any other row
 * @param cells its texts in the columns right of the time axis
 */
record OverviewRow(String name, int instance, List<RowItem> items, List<String> cells) {
  OverviewRow {
    items = items.stream().sorted(Comparator.comparing(RowItem::kind)).toList();
  }

  List<RowItem> items(RowItem.Kind... kinds) {
    return items.stream()
        .filter(item -> List.of(kinds).contains(item.kind()))
        .sorted(Comparator.comparing(RowItem::start))
        .toList();
  }

  int firstEvent() {
    return items.stream().mapToInt(RowItem::start).min().orElse(0);
  }
}

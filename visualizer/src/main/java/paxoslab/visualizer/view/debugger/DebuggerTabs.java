package paxoslab.visualizer.view.debugger;

import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.Region;

/**
 * The tabs that select one of the debugger's lists. They follow the pane's suggestions until the
 * user makes a choice.
 */
final class DebuggerTabs {
  private final ToggleGroup group = new ToggleGroup();
  private final Runnable onChanged;
  private boolean ignoresSuggestions;

  DebuggerTabs(Runnable onChanged) {
    this.onChanged = onChanged;
  }

  ToggleButton add(String name, RowList list) {
    ToggleButton tab = new ToggleButton(name);
    tab.setUserData(list);
    tab.setToggleGroup(group);
    tab.setMinWidth(Region.USE_PREF_SIZE);
    tab.setOnAction(_ -> {
      tab.setSelected(true);
      ignoresSuggestions = true;
      onChanged.run();
    });
    return tab;
  }

  void suggest(ToggleButton tab) {
    if (!ignoresSuggestions) {
      tab.setSelected(true);
    }
  }

  void setFollowsSuggestions(boolean follows) {
    ignoresSuggestions = !follows;
  }

  RowList selected() {
    return (RowList) group.getSelectedToggle().getUserData();
  }
}

package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import java.text.ParsePosition;
import javax.naming.directory.SearchControls;

/** Races in JDK classes that are checked only if an include pattern names them. */
public class NamedLibraries {
  public static void main(String[] args) throws Exception {
    SearchControls controls = new SearchControls();
    inTurn(() -> controls.setCountLimit(1), () -> use(controls.getCountLimit()));
    ParsePosition position = new ParsePosition(0);
    inTurn(() -> position.setIndex(1), () -> use(position.getIndex()));
    java.awt.Point point = new java.awt.Point();
    inTurn(() -> point.translate(1, 1), () -> use(point.getX()));
    use(java.util.logging.Logger.getGlobal());
  }
}

package shop;

import org.hibernate.bytecode.enhance.Tracker;

/** An entity with the members that Hibernate's enhancer adds. */
public class Job {
  String state;
  String note;
  private transient Tracker $$_hibernate_tracker;

  public void setState(String state) {
    $$_hibernate_write_state(state);
  }

  public void setNote(String note) {
    $$_hibernate_write_note(note);
  }

  public void $$_hibernate_write_state(String value) {
    $$_hibernate_trackChange("state");
    state = value;
  }

  public void $$_hibernate_write_note(String value) {
    $$_hibernate_trackChange("note");
    note = value;
  }

  public void $$_hibernate_trackChange(String name) {
    if ($$_hibernate_tracker == null) {
      $$_hibernate_tracker = new Tracker();
    }
    $$_hibernate_tracker.add(name);
  }
}

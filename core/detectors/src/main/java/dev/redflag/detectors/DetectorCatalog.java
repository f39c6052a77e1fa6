package dev.redflag.detectors;

import dev.redflag.detectors.alias.AliasDetector;
import dev.redflag.detectors.basicvc.BasicVcDetector;
import dev.redflag.detectors.djit.DjitDetector;
import dev.redflag.detectors.empty.EmptyDetector;
import dev.redflag.detectors.eraser.EraserDetector;
import dev.redflag.detectors.fasttrack.CountingFastTrackDetector;
import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.detectors.goldilocks.GoldilocksDetector;
import dev.redflag.detectors.multirace.MultiRaceDetector;
import dev.redflag.detectors.multirace.MultiRaceSettings;
import dev.redflag.detectors.racetrack.Ablation;
import dev.redflag.detectors.racetrack.CountingRaceTrackDetector;
import dev.redflag.detectors.racetrack.RaceTrackBasicDetector;
import dev.redflag.detectors.racetrack.RaceTrackDetector;
import dev.redflag.runtime.detector.Detector;
import java.util.List;

/**
 * All detectors by name: the one list that options, replay and tests select from.
 *
 * <p>A selection is a name, or a name and settings of that detector, as in {@code
 * multirace:objects:array=16}.
 */
public final class DetectorCatalog {
  /** The detector of a run that names none. */
  public static final String DEFAULT = "fasttrack";

  private static final String ALL_ALIASES = "alias:all";

  private static final String[] NAMES = {
    "fasttrack",
    "djit",
    "basicvc",
    "eraser",
    "goldilocks",
    "multirace",
    "racetrack",
    "alias",
    "empty"
  };

  private DetectorCatalog() {}

  /** The names that {@link #create} knows, the default one first. */
  public static String[] names() {
    return NAMES.clone();
  }

  /** Returns true if a selection names a detector, whatever its settings are. */
  public static boolean isKnown(String selection) {
    return List.of(NAMES).contains(name(selection));
  }

  /**
   * What is wrong with a selection, as the end of a sentence; null where nothing is. Makes no
   * detector, so that it can be asked before the runtime may be initialised.
   */
  public static String problem(String selection) {
    String[] settings = settings(selection);
    String name = name(selection);
    if (!isKnown(selection)) {
      return "must be one of " + String.join(", ", NAMES);
    }
    try {
      if (name.equals("multirace")) {
        MultiRaceSettings.of(settings);
      } else if (name.equals("racetrack")) {
        Ablation.of(settings);
      } else if (settings.length > 0 && !selection.equals(ALL_ALIASES)) {
        return "has no setting '" + settings[0] + "'";
      }
      return null;
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    }
  }

  private static String name(String selection) {
    int colon = selection.indexOf(':');
    return colon < 0 ? selection : selection.substring(0, colon);
  }

  private static String[] settings(String selection) {
    int colon = selection.indexOf(':');
    return colon < 0 ? new String[0] : selection.substring(colon + 1).split(":");
  }

  /**
   * Creates the selected detector.
   *
   * @param counting whether it keeps the counters that cost time
   * @throws IllegalArgumentException if there is a {@link #problem} with the selection
   */
  public static Detector create(String selection, boolean counting) {
    String problem = problem(selection);
    if (problem != null) {
      throw new IllegalArgumentException("'" + selection + "' " + problem);
    }
    switch (name(selection)) {
      case "fasttrack":
        return counting ? new CountingFastTrackDetector() : new FastTrackDetector();
      case "djit":
        return new DjitDetector();
      case "basicvc":
        return new BasicVcDetector();
      case "eraser":
        return new EraserDetector();
      case "goldilocks":
        return new GoldilocksDetector();
      case "multirace":
        return new MultiRaceDetector(MultiRaceSettings.of(settings(selection)));
      case "racetrack":
        Ablation ablation = Ablation.of(settings(selection));
        return ablation == Ablation.BASIC
            ? new RaceTrackBasicDetector()
            : counting ? new CountingRaceTrackDetector(ablation) : new RaceTrackDetector(ablation);
      case "alias":
        return new AliasDetector(selection.equals(ALL_ALIASES));
      case "empty":
        return new EmptyDetector();
      default:
        throw new AssertionError(selection);
    }
  }
}

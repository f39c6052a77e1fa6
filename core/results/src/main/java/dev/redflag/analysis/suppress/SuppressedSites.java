package dev.redflag.analysis.suppress;

import dev.redflag.analysis.finding.Elements;
import dev.redflag.analysis.finding.FindingId;
import dev.redflag.analysis.finding.NameKind;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.site.Site;
import dev.redflag.text.Glob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the sites whose races a suppression or an annotation covers without covering the whole
 * variable. It runs while classes load, so it uses no lambdas.
 */
@NullMarked
final class SuppressedSites implements ExcusedSites.Rules {
  private static final int[] NO_TAGS = {};

  private final List<Suppression> lines = new ArrayList<>();
  private final Suppressions.Annotations annotations;
  private final Predicate<String> hasAnnotations;

  /** Creates the rules, given what says whether a class or one of its methods is annotated. */
  SuppressedSites(
      List<Suppression> all,
      Suppressions.Annotations annotations,
      Predicate<String> hasAnnotations) {
    this.annotations = annotations;
    this.hasAnnotations = hasAnnotations;
    for (Suppression line : all) {
      boolean namesCode =
          switch (line.kind()) {
            case METHOD, RACE, FINDING -> !line.unwatched();
            case OBJECT -> line.name().contains("@");
            default -> false;
          };
      if (namesCode) {
        lines.add(line);
      }
    }
  }

  @Override
  public int[] tagsOf(Site site) {
    int[] tags = hasAnnotations.test(site.className()) ? tagsOfAnnotations(site) : NO_TAGS;
    if (lines.isEmpty()) {
      return tags;
    }
    String type = NormalizedNames.className(site.className());
    String place = type + '.' + NormalizedNames.method(site.method());
    for (int i = 0; i < lines.size(); i++) {
      String name = lines.get(i).name();
      int pair = 2 * (i + 1);
      switch (lines.get(i).kind()) {
        case METHOD -> {
          if (Glob.matches(name, place)
              || Glob.matches(name, site.className() + '.' + site.method())) {
            tags = with(tags, ExcusedSites.ALWAYS);
          }
        }
        case OBJECT -> {
          String user = name.substring(name.indexOf('@') + 1);
          if (!isOfField(site) && (Glob.matches(user, place) || Glob.matches(user, type))) {
            tags = with(tags, ExcusedSites.ALWAYS);
          }
        }
        case FINDING -> {
          // An id is a hash, which reveals only the race of a line with itself.
          if (isOfField(site) && FindingId.of(variableOf(site), site, site).equals(name)) {
            tags = with(with(tags, pair), pair + 1);
          }
        }
        default -> tags = withRace(tags, name.split(" ", -1), pair, site, place);
      }
    }
    return tags;
  }

  /** The names are those of the variable and of the two methods. */
  private static int[] withRace(int[] known, String[] names, int pair, Site site, String place) {
    // An instruction may name a subclass of the class that declares its field.
    boolean mayAccess =
        !isOfField(site)
            || names[0].endsWith('.' + site.field())
            || Glob.matches(names[0], variableOf(site));
    int[] tags = known;
    for (int side = 0; mayAccess && names.length == 3 && side < 2; side++) {
      String own = names[1 + side];
      if (!own.equals("*") && Glob.matches(own, NameKind.withDots(place))) {
        tags = with(tags, names[2 - side].equals("*") ? ExcusedSites.ALWAYS : pair + side);
      }
    }
    return tags;
  }

  private int[] tagsOfAnnotations(Site site) {
    if (!annotations.of(Elements.method(site.className(), site.method())).isEmpty()) {
      return new int[] {ExcusedSites.ALWAYS};
    }
    // On a class, an annotation covers an array or an object if both accesses are in that class.
    return (isOfField(site) || annotations.of(site.className()).isEmpty())
        ? NO_TAGS
        : new int[] {0, 1};
  }

  private static boolean isOfField(Site site) {
    return site.field() != null && site.operation() == null;
  }

  private static String variableOf(Site site) {
    return site.fieldOwner() + '.' + site.field();
  }

  private static int[] with(int[] tags, int tag) {
    int[] more = Arrays.copyOf(tags, tags.length + 1);
    more[tags.length] = tag;
    return more;
  }
}

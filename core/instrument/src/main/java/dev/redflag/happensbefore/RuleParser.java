package dev.redflag.happensbefore;

import dev.redflag.runtime.jdk.sync.Action;
import dev.redflag.runtime.jdk.sync.Condition;
import dev.redflag.runtime.jdk.sync.FieldTest;
import dev.redflag.runtime.jdk.sync.Verb;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Plural;
import dev.redflag.text.Quotes;
import dev.redflag.text.Spelling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads a rule file.
 *
 * <pre>
 * # comment
 * class java.util.concurrent.locks.ReentrantLock
 *   32 lock(),lockInterruptibly() : lock this.sync
 *   32 tryLock(long,TimeUnit)     : mute; lock this.sync if true
 * </pre>
 *
 * <p>A row names its number in the table of edges, its methods, perhaps a point inside of them, and
 * after the colon its actions: a verb, the objects, then perhaps {@code as} with a kind, {@code if}
 * with a condition on the result, {@code unless} with a test of a field, {@code on} with exceptions
 * that count like a return. The number may be missing in rules that are not the JDK's.
 */
final class RuleParser extends TableParser {

  /** Whether each row begins with a number in the table of edges. */
  private final boolean numbered;

  private final List<Row> rows = new ArrayList<>();

  /** The actions so far by their text. Many rows repeat them. */
  private final Map<String, Action> parsed = new HashMap<>();

  private String className;

  /** A parser of the JDK's own rules, each with its number. */
  RuleParser(String file, String text) {
    this(file, text, true);
  }

  RuleParser(String file, String text, boolean numbered) {
    super(file, text);
    this.numbered = numbered;
  }

  List<Row> parse() {
    readLines();
    return rows;
  }

  @Override
  void line(String s) {
    if (!numbered && Quotes.hasTypographic(s)) {
      throw error("The line is not valid: " + Quotes.TYPOGRAPHIC + ".");
    }
    if (s.regionMatches(true, 0, "class ", 0, 6)) {
      className = Quotes.unquote(s.substring(6).strip());
      if (!isClassName(className)) {
        throw error("Write a class name like java.lang.Thread, not " + Excerpt.of(className) + ".");
      }
      return;
    }
    String misspelt = s.indexOf(':') < 0 ? Spelling.hint(words(s).get(0), List.of("class")) : "";
    if (className == null || !misspelt.isEmpty()) {
      throw error("A rule needs a line \"class NAME\" before it" + misspelt + ".");
    }
    row(s);
  }

  private static boolean isClassName(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (" /\"',;:{".indexOf(name.charAt(i)) >= 0) {
        return false;
      }
    }
    return !name.isEmpty();
  }

  /**
   * Splits at spaces, except those that Java allows around the parentheses and commas of a list.
   */
  private static List<String> wordsOfHead(String head) {
    List<String> out = new ArrayList<>();
    String last = null;
    for (String word : words(head)) {
      if (last == null
          || ("(,".indexOf(last.charAt(last.length() - 1)) < 0
              && "(),[".indexOf(word.charAt(0)) < 0)) {
        last = word;
        out.add(last);
      } else {
        last += word;
        out.set(out.size() - 1, last);
      }
    }
    return out;
  }

  private void row(String s) {
    int colon = s.indexOf(':');
    if (colon < 0) {
      throw error("A rule needs a colon between its methods and its actions.");
    }
    List<String> head = wordsOfHead(s.substring(0, colon));
    if (!numbered && !head.isEmpty() && !Character.isDigit(head.get(0).charAt(0))) {
      head.add(0, "0");
    }
    if (head.size() < 2) {
      throw error(
          numbered
              ? "A rule begins with its number in the table and its methods."
              : "A rule needs a method before its colon.");
    }
    int number;
    try {
      number = Integer.parseInt(head.get(0));
    } catch (NumberFormatException e) {
      throw error(
          "A rule begins with its number in the table, not " + Excerpt.of(head.get(0)) + ".");
    }
    String text = s.substring(colon + 1).strip();
    List<Action> actions = new ArrayList<>();
    for (String written : Parts.of(text, ';')) {
      Action action = parsed.get(written);
      if (action == null) {
        action = action(words(written));
        parsed.put(written, action);
      }
      actions.add(action);
    }
    if (actions.isEmpty()) {
      throw error("A rule needs an action after its colon.");
    }
    List<MethodPattern> methods = methods(head.get(1));
    if (!numbered) {
      checkArguments(methods, actions);
    }
    rows.add(new Row(file, line, number, className, methods, point(head), actions, text));
  }

  /** Refuses an action on an argument that one of the methods does not have. */
  private void checkArguments(List<MethodPattern> methods, List<Action> actions) {
    for (Action action : actions) {
      for (String object : action.verb() == Verb.CALLBACK ? List.<String>of() : action.objects()) {
        int argument = MethodPattern.argumentOf(object);
        for (MethodPattern method : methods) {
          if (method.isExact() && method.parameterCount() < argument) {
            throw error(
                "The rule uses arg"
                    + argument
                    + ", but "
                    + Excerpt.of(method.toString())
                    + " has "
                    + Plural.of(method.parameterCount(), "parameter")
                    + ".");
          }
        }
      }
    }
  }

  /** Accepts qualified types and varargs, and returns the types as patterns spell them. */
  private static String simpleTypes(String parameters) {
    if (parameters.indexOf('.') < 0 && parameters.indexOf('$') < 0) {
      return parameters;
    }
    List<String> types = new ArrayList<>();
    for (String type : Parts.of(parameters.replace("...", "[]"), ',')) {
      types.add(type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1));
    }
    return String.join(",", types);
  }

  private static String lower(String word) {
    return word.toLowerCase(Locale.ROOT);
  }

  private List<MethodPattern> methods(String s) {
    List<MethodPattern> all = new ArrayList<>();
    int from = 0;
    while (from < s.length()) {
      if (s.startsWith("*", from) && from + 1 == s.length()) {
        all.add(new MethodPattern(MethodPattern.ANY, MethodPattern.ANY));
        return all;
      }
      int open = s.indexOf('(', from);
      int close = s.indexOf(')', from);
      if (open <= from || close < open) {
        throw error(
            "A method is written name(Type,Type), not " + Excerpt.of(s.substring(from)) + ".");
      }
      all.add(
          new MethodPattern(s.substring(from, open), simpleTypes(s.substring(open + 1, close))));
      from = close + 1;
      if (from < s.length() && s.charAt(from++) != ',') {
        throw error("Methods are separated by commas.");
      }
    }
    return all;
  }

  private Point point(List<String> head) {
    if (head.size() == 2) {
      return null;
    }
    Point.Kind kind = Point.Kind.of(lower(head.get(2)));
    if (kind == null || head.size() < 4 || head.size() > 5) {
      throw error("A point is get FIELD, put FIELD, or call CLASS.METHOD ARGUMENT.");
    }
    int argument = 0;
    if (head.size() == 5) {
      String n = head.get(4);
      if (n.length() != 1 || n.charAt(0) < '0' || n.charAt(0) > '9') {
        throw error("The argument of a call is a digit, not " + Excerpt.of(n) + ".");
      }
      argument = n.charAt(0) - '0';
    }
    return new Point(kind, head.get(3), argument);
  }

  private Action action(List<String> words) {
    if (words.isEmpty()) {
      throw error("An action is missing.");
    }
    Verb verb = Verb.of(lower(words.get(0)));
    if (verb == null) {
      List<String> verbs = new ArrayList<>();
      for (Verb known : Verb.values()) {
        verbs.add(known.word());
      }
      throw unknown("verb", words.get(0), verbs);
    }
    EdgeKind kind = EdgeKind.EDGE;
    Condition condition = Condition.ALWAYS;
    FieldTest unless = null;
    List<String> exceptions = new ArrayList<>();
    List<String> objects = new ArrayList<>();
    int i = 1;
    while (i < words.size()) {
      String word = words.get(i);
      boolean last = i + 1 == words.size();
      switch (verb == Verb.CALLBACK ? word : lower(word)) {
        case "as", "if", "on", "unless" -> {
          if (last) {
            throw error("A value is missing after \"" + word + "\".");
          }
          String value = words.get(i + 1);
          switch (lower(word)) {
            case "as" -> kind = kind(lower(value));
            case "if" -> condition = condition(lower(value));
            case "unless" -> unless = test(value);
            default -> exceptions.addAll(Parts.of(value, ','));
          }
          i += 2;
        }
        default -> {
          objects.add(verb == Verb.CALLBACK ? word : object(word));
          i++;
        }
      }
    }
    if (verb != Verb.CALLBACK && objects.size() != verb.objects()) {
      throw error(
          verb.word()
              + " takes "
              + Plural.of(verb.objects(), "object")
              + ", not "
              + objects.size()
              + ".");
    }
    return new Action(verb, objects, kind, condition, unless, exceptions);
  }

  private String object(String typed) {
    int field = typed.indexOf('.') < 0 ? typed.length() : typed.indexOf('.');
    String word = lower(typed.substring(0, field)) + typed.substring(field);
    if (word.equals("this[arg1]") || word.equals("field-of-arg1") || word.endsWith("-or-this")) {
      return word;
    }
    int dot = word.indexOf('.');
    String base = dot < 0 ? word : word.substring(0, dot);
    boolean known =
        switch (base) {
          case "global" -> dot > 0;
          case "this", "result", "kept", "thread", "value" -> true;
          default ->
              base.length() == 4
                  && base.startsWith("arg")
                  && base.charAt(3) >= '1'
                  && base.charAt(3) <= '9';
        };
    if (!known || word.endsWith(".")) {
      throw error(
          "An object is this, arg1, result, value, kept or thread, or a field of it, not "
              + Excerpt.of(word)
              + Spelling.hint(base, List.of("this", "result", "kept", "thread", "value"))
              + ".");
    }
    return word;
  }

  private FieldTest test(String word) {
    int less = word.indexOf('<');
    int atLeast = word.indexOf(">=");
    int at = Math.max(less, atLeast);
    if (at <= 0) {
      throw error("A test is FIELD>=NUMBER or FIELD<NUMBER, not " + Excerpt.of(word) + ".");
    }
    try {
      int bound = Integer.parseInt(word.substring(at + (less < 0 ? 2 : 1)));
      return new FieldTest(word.substring(0, at), less < 0, bound);
    } catch (NumberFormatException e) {
      throw error("A test is FIELD>=NUMBER or FIELD<NUMBER, not " + Excerpt.of(word) + ".");
    }
  }

  private EdgeKind kind(String word) {
    return switch (word) {
      case "lock" -> EdgeKind.EXCLUSIVE_LOCK;
      case "shared" -> EdgeKind.SHARED_LOCK;
      case "barrier" -> EdgeKind.BARRIER;
      case "volatile" -> EdgeKind.VOLATILE;
      case "edge" -> EdgeKind.EDGE;
      default ->
          throw unknown("kind", word, List.of("lock", "shared", "barrier", "volatile", "edge"));
    };
  }

  private Condition condition(String word) {
    List<String> known = new ArrayList<>();
    for (Condition c : Condition.values()) {
      String name = lower(c.name().replace('_', '-'));
      if (name.equals(word)) {
        return c;
      }
      known.add(name);
    }
    throw unknown("condition", word, known);
  }

  private RuleSyntaxException unknown(String what, String word, List<String> known) {
    return error("Unknown " + what + " " + Excerpt.of(word) + Spelling.hint(word, known) + ".");
  }

  private static List<String> words(String s) {
    return Parts.of(s, ' ');
  }
}

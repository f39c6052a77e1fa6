import java.util.*;
import java.util.function.*;
import net.jodah.typetools.TypeResolver;
import org.modelmapper.ModelMapper;
import org.openjdk.jol.vm.VM;

/** Prints what libraries learn from constant pools and field offsets, and then races. */
public class Inspections {
  public static class Label {
    private String text = "tea";

    public String getText() {
      return text;
    }

    public void setText(String text) {
      this.text = text;
    }
  }

  static <T> void printTypes(Class<T> type, T reference) {
    System.out.println(
        Arrays.toString(
            TypeResolver.resolveRawArguments(type, reference.getClass().asSubclass(type))));
  }

  public static void main(String[] args) throws Exception {
    printTypes(BiConsumer.class, (BiConsumer<Label, String>) Label::setText);
    printTypes(Function.class, (Function<List<String>, Integer>) List::size);

    ModelMapper mapper = new ModelMapper();
    mapper.emptyTypeMap(Label.class, Label.class).addMapping(Label::getText, Label::setText);
    System.out.println(mapper.map(new Label(), Label.class).getText());

    System.out.println(VM.current().objectHeaderSize());

    Consumer<String> add = new HashSet<String>()::add;
    printTypes(Consumer.class, add);
    Thread other = new Thread(() -> add.accept("a"));
    other.start();
    add.accept("b");
    other.join();
  }
}

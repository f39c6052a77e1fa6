import com.squareup.javapoet.ClassName;
import com.squareup.javapoet.TypeName;

/** square/javapoet#799: the initializer of a class needs its subclass. */
public class PoetNames {
  public static void main(String[] arguments) throws InterruptedException {
    Together.run(() -> TypeName.get(int.class), () -> ClassName.get("com.acme", "Cart"));
  }
}

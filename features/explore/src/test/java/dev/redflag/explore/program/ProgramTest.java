package dev.redflag.explore.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

// The launcher's choice among these methods is tested.
@SuppressWarnings({"UnusedMethod", "UnusedVariable", "IncorrectMainMethod"})
class ProgramTest {
  interface WithDefault {
    default void main() {}
  }

  interface WithArguments {
    default void main(String[] args) {}
  }

  interface WithStatic {
    static void main(String[] args) {}
  }

  static class Inheriting implements WithDefault {}

  static class Descendant extends Inheriting {}

  static class Overloading implements WithArguments {
    void main() {}
  }

  static class BesideStatic implements WithStatic {
    void main() {}
  }

  static class WithResult {
    public static int main(String[] args) {
      return 0;
    }

    void main() {}
  }

  static class Hidden {
    private void main() {}
  }

  @Test
  void aDefaultMethodOfAnInterfaceIsAnEntry() throws NoSuchMethodException {
    assertThat(Program.mainMethod(Descendant.class)).isEqualTo(WithDefault.class.getMethod("main"));
  }

  @Test
  void anInheritedMethodWithArgumentsComesBeforeADeclaredOneWithout() throws NoSuchMethodException {
    assertThat(Program.mainMethod(Overloading.class))
        .isEqualTo(WithArguments.class.getMethod("main", String[].class));
  }

  @Test
  void aStaticMethodOfAnInterfaceIsNotInherited() throws NoSuchMethodException {
    assertThat(Program.mainMethod(BesideStatic.class))
        .isEqualTo(BesideStatic.class.getDeclaredMethod("main"));
  }

  @Test
  void aMethodWithAResultOrAPrivateOneIsNoEntry() throws NoSuchMethodException {
    assertThat(Program.mainMethod(WithResult.class))
        .isEqualTo(WithResult.class.getDeclaredMethod("main"));
    assertThat(Program.mainMethod(Hidden.class)).isNull();
  }
}

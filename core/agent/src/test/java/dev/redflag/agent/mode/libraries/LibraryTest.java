package dev.redflag.agent.mode.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.agent.output.RunNotices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LibraryTest {
  @BeforeEach
  @AfterEach
  void forgetNotices() {
    RunNotices.clear();
  }

  @Test
  void aReleaseWithoutAFieldGetsOneLine() {
    assertThat(LibraryField.MAPPER_SESSION.of(new MapperProxy())).isNull();
    assertThat(LibraryField.MAPPER_SESSION.of(new MapperProxy())).isNull();
    assertThat(RunNotices.all()).singleElement().asString().contains("this version of MyBatis");
  }

  @Test
  void anEmptyFieldOrAnotherClassGetsNone() {
    assertThat(LibraryField.COPY_CONNECTION.of(new CopyManager())).isNull();
    assertThat(LibraryField.MAPPER_SESSION.of("no mapper")).isNull();
    assertThat(RunNotices.all()).isEmpty();
  }

  @Test
  void aMissingMethodNamesItsLibrary() {
    assertThatThrownBy(() -> LibraryMethod.INVOKE_TESTNG_TEST.call(new Object()))
        .hasMessageContaining("this version of TestNG");
    assertThat(RunNotices.all()).hasSize(1);
  }
}

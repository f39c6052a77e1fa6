package dev.redflag.happensbefore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JdkFactTest {
  @ParameterizedTest
  @EnumSource
  void theTableNamesOnlyClassesAndMembersThatExist(JdkFact fact) throws Exception {
    for (String subject : fact.subjects()) {
      if (subject.matches("java/.*/[A-Z].*")) {
        String[] parts = subject.split("\\.", -1);
        Class<?> owner =
            Class.forName(parts[0].replace('/', '.'), false, getClass().getClassLoader());
        if (parts.length > 1 && !parts[1].equals("<init>")) {
          assertThat(Stream.of(owner.getMethods(), owner.getDeclaredMethods()).flatMap(Stream::of))
              .as(subject)
              .anyMatch(method -> method.getName().equals(parts[1]));
        }
      }
    }
  }

  @Test
  void aSubjectIsAWholeNameUnlessItEndsWithAStar() {
    assertThat(JdkFact.BOX.holdsFor("java/lang/Long")).isTrue();
    assertThat(JdkFact.BOX.holdsFor("java/lang/LongAdder")).isFalse();
    assertThat(JdkFact.USES_FILES.holdsFor("java/io/File.mkdirs")).isTrue();
    assertThat(JdkFact.USES_FILES.holdsFor("java/io/File.getName")).isFalse();
    assertThat(JdkFact.RETURNS_VIEW.holdsFor("keySet")).isTrue();
    assertThat(JdkFact.RETURNS_VIEW.holdsFor("entrySet")).isFalse();
  }
}

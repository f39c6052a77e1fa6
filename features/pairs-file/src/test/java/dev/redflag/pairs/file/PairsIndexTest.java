package dev.redflag.pairs.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.runtime.site.SiteName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PairsIndexTest {
  private static final String READ = "a.B.reads it(B.kt:1)#read@1";
  private static final String WRITE = "a.B.set(B.kt:2)#write@2";

  @Test
  void itAgreesWithTheFullReader(@TempDir Path directory) throws Exception {
    List<PairSite> sites =
        List.of(
            new PairSite(SiteName.parse(READ), true, Set.of("a.B.lock"), ObjectSet.parse("0-3")),
            new PairSite(SiteName.parse(WRITE), false));
    Pairs pairs =
        new Pairs("a.Main", List.of(PairGroup.of("a.B.x", sites), PairGroup.of("a.B.y", sites)));
    Path file = directory.resolve("app.pairs");
    PairsFile.write(pairs, file);
    String text = Files.readString(file);

    for (String lineEnd : List.of("\n", "\r\n")) {
      PairsIndex index = PairsIndex.read(Files.writeString(file, text.replace("\n", lineEnd)));
      assertThat(index.sites()).containsExactly(READ, WRITE);
      assertThat(index.pairs()).isEqualTo(4);
      assertThat(index.among(index.sites())).isEqualTo(pairs);
      assertThat(index.among(Set.of(WRITE)).pairs()).isEqualTo(2);
      assertThat(index.among(Set.of(READ)).groups()).isEmpty();
    }
    for (String damaged : List.of("", text.replace("@2", "@3"), text.substring(0, 60))) {
      Files.writeString(file, damaged);
      assertThatThrownBy(() -> PairsIndex.read(file)).isInstanceOf(PairsFileException.class);
    }
  }
}

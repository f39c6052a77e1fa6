package dev.redflag.instrument.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EntryFilesTest {
  private static final long LIMIT = 1 << 20;
  private static final byte[] CONTENT = {1, 2, 3, 4, 5};

  @TempDir Path directory;

  private EntryFiles files() {
    return new EntryFiles(directory.toFile(), LIMIT);
  }

  @Test
  void everyChangedBitAndEveryTruncationMakesAFileAbsent() throws IOException {
    files().write("a", CONTENT);
    assertThat(files().read("a")).isEqualTo(CONTENT);
    Path file = directory.resolve("a.woven");
    byte[] intact = Files.readAllBytes(file);

    for (int bit = 0; bit < intact.length * 8; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(file, damaged);
      assertThat(files().read("a")).isNull();
    }
    for (int length = 0; length < intact.length; length++) {
      Files.write(file, Arrays.copyOf(intact, length));
      assertThat(files().read("a")).isNull();
    }
  }

  @Test
  void theDirectoryStaysWithinItsLimitAndKeepsOtherFiles() throws IOException {
    Path other = Files.writeString(directory.resolve("notes.txt"), "not an entry");
    for (int i = 0; i < 400; i++) {
      files().write("entry" + i, new byte[10_000]);
      File[] all = directory.toFile().listFiles();
      assertThat(Arrays.stream(all).mapToLong(File::length).sum()).isLessThan(LIMIT);
    }
    assertThat(directory.toFile().list()).hasSizeGreaterThan(50);
    assertThat(other).exists();
  }

  @Test
  void aDirectoryThatCannotBeWrittenDropsTheWrite() throws IOException {
    File notADirectory = Files.createFile(directory.resolve("file")).toFile();
    EntryFiles files = new EntryFiles(notADirectory, LIMIT);
    files.write("a", CONTENT);
    assertThat(files.read("a")).isNull();
  }

  @Test
  void aFullDiskKeepsTheEarlierEntriesAndLeavesNoPartialFile() throws IOException {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.isWritable(full));
    files().write("a", CONTENT);
    Files.delete(directory.resolve("written"));
    Files.createSymbolicLink(directory.resolve("written"), full);

    files().write("b", CONTENT);

    assertThat(files().read("a")).isEqualTo(CONTENT);
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("a.woven", "written");
  }
}

package dev.redflag.explore.worker;

import dev.redflag.analysis.file.Directories;
import java.nio.file.Path;

/** The files through which a worker JVM gets its settings and gives its answers. */
public record WorkerDirectory(Path path) {
  Path reply() {
    return path.resolve("reply.json");
  }

  Path report() {
    return path.resolve("report.json");
  }

  Path log() {
    return path.resolve("worker.log");
  }

  /** Returns the file with the class path and the module path, which the worker deletes. */
  Path arguments() {
    return path.resolve("arguments");
  }

  /** Returns the file with what a program has read from its standard input. */
  public Path input() {
    return path.resolve("input");
  }

  Path schedule() {
    return path.resolve("replay.schedule");
  }

  /** Returns the worker's own directory for temporary files. */
  Path temporary() {
    return path.resolve("tmp");
  }

  /** Deletes what it can. A file that remains is in the system's temporary directory. */
  void delete() {
    Directories.delete(path.toFile());
  }
}

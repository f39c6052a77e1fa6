package dev.redflag.record;

import dev.redflag.agent.output.RunFile;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.output.TraceOutput;
import dev.redflag.record.runtime.Recorder;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.format.ContainerFormat;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The recording of this JVM's run: the recorder, which is the detector of the run, and its file.
 */
public final class Recording implements TraceOutput {
  private final RunFile file;
  private final Recorder recorder;

  private Recording(RunFile file, Recorder recorder) {
    this.file = file;
    this.recorder = recorder;
  }

  /**
   * Begins a recording.
   *
   * @param detector who is told of the events too
   * @param name path of the file, in which {@code %p} stands for the process id
   * @param launch folder that is shared with the other JVMs of {@code redflag run}, or null
   */
  public static Recording begin(Detector detector, String name, Path launch) throws IOException {
    RunFile file = RunFile.open(name, launch, "recorded", ContainerFormat.TRACE);
    return new Recording(file, new Recorder(detector, file));
  }

  /**
   * Declares that the trace has the calls that take locks, and perhaps all that prediction needs.
   */
  @Override
  public void declareDetail(boolean forPrediction) {
    recorder.declareDetail(forPrediction);
  }

  /** The detector to install. */
  @Override
  public Detector detector() {
    return recorder;
  }

  @Override
  public void startFlushing() {
    new Flushing(recorder.flusher()).start();
  }

  /** Ends the trace: the file is whole then. */
  @Override
  public void end(boolean verbose) {
    Throwable failure = recorder.finish();
    if (failure != null) {
      StandardError.say(
          "the trace '"
              + file.path()
              + "' ends before the run did, after "
              + recorder.events()
              + " events ("
              + failure
              + ").");
    } else if (verbose) {
      StandardError.say(recorder.events() + " events were recorded into '" + file.path() + "'.");
    }
  }
}

package dev.redflag.instrument.weave.emit;

import dev.redflag.instrument.flow.Instructions;
import java.util.Set;

/** The hooks that woven code calls, by name and descriptor: the methods of one class. */
public enum Hooks {
  THREAD("thread", "()Ldev/redflag/runtime/thread/ThreadState;"),
  READ_FIELD("readField", "(Ljava/lang/Object;I)V"),
  WRITE_FIELD("writeField", "(Ljava/lang/Object;I)V"),
  READ_FIELD_FIRST(
      "readField", "(Ljava/lang/Object;JJLdev/redflag/runtime/thread/ThreadState;III)V"),
  READ_FIELD_WORDS("readField", "(Ljava/lang/Object;JJLdev/redflag/runtime/thread/ThreadState;I)V"),
  WRITE_FIELD_WORDS(
      "writeField", "(Ljava/lang/Object;JLdev/redflag/runtime/thread/ThreadState;I)V"),
  WRITE_UNSHARED_FIELD(
      "writeUnsharedField", "(Ljava/lang/Object;JLdev/redflag/runtime/thread/ThreadState;I)V"),
  WRITE_FIELD_OF_OBJECT(
      "writeField", "(Ljava/lang/Object;JJLdev/redflag/runtime/thread/ThreadState;I)V"),
  INITIAL_VALUE("initialValue", "(Ljava/lang/Object;Ldev/redflag/runtime/thread/ThreadState;I)V"),
  EARLY_WRITE("earlyWrite", "(IZ)J"),
  CONSTRUCTING("constructing", "()J"),
  READ_STATIC("readStatic", "(I)V"),
  WRITE_STATIC("writeStatic", "(I)V"),
  READ_ARRAY("readArray", "(Ljava/lang/Object;II)V"),
  WRITE_ARRAY("writeArray", "(Ljava/lang/Object;II)V"),
  READ_ARRAY_INLINE(
      "readArrayInline", "(Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;)V"),
  WRITE_ARRAY_INLINE(
      "writeArrayInline", "(Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;)V"),
  READ_ARRAY_OF_LIBRARY(
      "readArrayOfLibrary", "(Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;)V"),
  WRITE_ARRAY_OF_LIBRARY(
      "writeArrayOfLibrary", "(Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;)V"),
  READ_ARRAY_FIRST(
      "readArray", "(Ljava/lang/Object;ILdev/redflag/runtime/thread/ThreadState;III)V"),
  DONE("done", "(II)I"),
  SINCE("since", "(Ljava/lang/Object;Ljava/lang/Object;II)I"),
  FOLLOW_READS(
      "followReads",
      "(Ljava/lang/Object;Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;I)"
          + "Ljava/lang/Object;"),
  FOLLOW_WRITES(
      "followWrites",
      "(Ljava/lang/Object;Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;I)"
          + "Ljava/lang/Object;"),
  READ_RUN("readRun", "(Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;I)V"),
  WRITE_RUN("writeRun", "(Ljava/lang/Object;IILdev/redflag/runtime/thread/ThreadState;I)V"),
  ADVANCE(
      "advance",
      "(Ljava/lang/Object;ILjava/lang/Object;IIILdev/redflag/runtime/thread/ThreadState;IZ)I"),
  CHECK_PROGRESSION(
      "checkProgression", "(Ljava/lang/Object;IIILdev/redflag/runtime/thread/ThreadState;IZ)V"),
  AFTER_READ_FIELD("afterReadField", "(Ljava/lang/Object;I)V"),
  BEFORE_WRITE_FIELD("beforeWriteField", "(Ljava/lang/Object;I)V"),
  AFTER_READ_STATIC("afterReadStatic", "(I)V"),
  BEFORE_WRITE_STATIC("beforeWriteStatic", "(I)V"),
  AFTER_WRITE_STATIC("afterWriteStatic", "(I)V"),
  ELEMENTS("elements", "(Ljava/lang/Object;Ljava/lang/Object;IIII)V"),
  LENT("lent", "(Ljava/lang/Object;I)V"),
  SHOWN("shown", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;II)V"),
  COMPARED("compared", "(Ljava/lang/Object;IILjava/lang/Object;IIIII)V"),
  SEARCHED("searched", "(Ljava/lang/Object;IIII)V"),
  CHANGING("changing", "(Ljava/lang/Object;III)Ljava/lang/Object;"),
  CHANGED("changed", "(Ljava/lang/Object;ILjava/lang/Object;I)V"),
  READ_WHOLE_ARRAY("readWholeArray", "(Ljava/lang/Object;I)V"),
  CLONED("cloned", "(Ljava/lang/Object;Ljava/lang/Object;I)V"),
  UNMODELLED("unmodelled", "(I)V"),
  CLONED_BY_CALL("clonedByCall", "(Ljava/lang/Object;Ljava/lang/Object;I)V"),
  STATE_CALL("stateCall", "(Ljava/lang/Object;II)V"),
  STATE_AFTER("stateAfter", "(Ljava/lang/Object;Ljava/lang/Object;III)V"),
  STATE_COMPARED("stateCompared", "(Ljava/lang/Object;Ljava/lang/Object;III)V"),
  STATE_AFTER_OBJECT("stateAfter", "(Ljava/lang/Object;Ljava/lang/Object;II)V"),
  STATE_RETURNED("stateReturned", "(Ljava/lang/Object;II)V"),
  STATE_COUNT("stateCount", "(Ljava/lang/Object;II)I"),
  STATE_GROWN("stateGrown", "(Ljava/lang/Object;Ljava/lang/Object;III)V"),
  STATE_VALUE("stateValue", "(Ljava/lang/Object;Ljava/lang/Object;II)V"),
  STATE_VALUE_COUNT("stateValueCount", "(Ljava/lang/Object;Ljava/lang/Object;II)J"),
  STATE_VALUE_RETURNED(
      "stateValueReturned", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;IJII)V"),
  STATE_TRYING("stateTrying", "(Ljava/lang/Object;Ljava/lang/Object;ZIII)I"),
  STREAM_TRYING("streamTrying", "(Ljava/lang/Object;ZII)I"),
  STATE_TRIED("stateTried", "(I)V"),
  STATE_THROWN("stateThrown", "(Ljava/lang/Object;I)V"),
  STATE_SITE("stateSite", "(Ljava/lang/Object;)I"),
  STATE_ITERATED("stateIterated", "(Ljava/lang/Object;Ljava/lang/Object;I)V"),
  STATE_GIVEN("stateGiven", "(I)V"),
  STATE_LOOKED("stateLooked", "(Ljava/lang/Object;Ljava/lang/Object;III)V"),
  STATE_ARGUMENTS("stateArguments", "(Ljava/lang/Object;II)I"),
  BUFFER_RANGE("bufferRange", "(Ljava/lang/Object;ILjava/lang/Object;IIII)V"),
  STATE_CHANGING("stateChanging", "(Ljava/lang/Object;II)Ljava/lang/Object;"),
  STATE_CHANGED("stateChanged", "(Ljava/lang/Object;Ljava/lang/Object;II)V"),
  STATE_FORMATTING("stateFormatting", "(Ljava/lang/String;[Ljava/lang/Object;II)V"),
  STATE_CALL_AT("stateCall", "(Ljava/lang/Object;III)V"),
  BULK_SEGMENT("bulkSegment", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;JJJIZI)V"),
  BEFORE_HANDLE("beforeHandle", "(Ljava/lang/Object;Ljava/lang/Object;JII)V"),
  AFTER_HANDLE("afterHandle", "(ZLjava/lang/Object;Ljava/lang/Object;JII)V"),
  EXCHANGED_REFERENCE("exchanged", "(Ljava/lang/Object;Ljava/lang/Object;)Z"),
  EXCHANGED_INT("exchanged", "(II)Z"),
  EXCHANGED_LONG("exchanged", "(JJ)Z"),
  EXCHANGED_FLOAT("exchanged", "(FF)Z"),
  EXCHANGED_DOUBLE("exchanged", "(DD)Z"),
  ADAPTED("adapted", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;)V"),
  STREAMED("streamed", "(Ljava/lang/Object;ZI)V"),
  AFTER_NEXT("afterNext", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
  AFTER_REMOVE("afterRemove", "(Ljava/lang/Object;)V"),
  AFTER_SOURCE("afterSource", "(Ljava/lang/Object;)V"),
  CALLING_BY_METHOD(
      "callingByMethod",
      "(Ljava/lang/Object;Ljava/lang/Object;[Ljava/lang/Object;I)Ljava/lang/Object;"),
  CALLING_BY_HANDLE(
      "callingByHandle", "(Ljava/lang/Object;[Ljava/lang/Object;I)Ljava/lang/Object;"),
  CALLING_BY_CONSTRUCTOR(
      "callingByConstructor", "(Ljava/lang/Object;[Ljava/lang/Object;I)Ljava/lang/Object;"),
  HANDLE_BOUND("handleBound", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;)V"),
  HANDLE_INSERTED("handleInserted", "(Ljava/lang/Object;Ljava/lang/Object;I[Ljava/lang/Object;)V"),
  HANDLE_CONVERTED("handleConverted", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
  HANDLE_SPREAD("handleSpread", "(Ljava/lang/Object;Ljava/lang/Object;I)V"),
  CALLED_INDIRECTLY("calledIndirectly", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
  ARGUMENTS("arguments", "(I)[Ljava/lang/Object;"),
  NUMBERS("numbers", "(Ljava/lang/Object;I)[Ljava/lang/Object;"),
  ARGUMENT("argument", "([Ljava/lang/Object;ILjava/lang/Object;)[Ljava/lang/Object;"),
  ARGUMENT_INT("argument", "([Ljava/lang/Object;II)[Ljava/lang/Object;"),
  ARGUMENT_LONG("argument", "([Ljava/lang/Object;IJ)[Ljava/lang/Object;"),
  ARGUMENT_FLOAT("argument", "([Ljava/lang/Object;IF)[Ljava/lang/Object;"),
  ARGUMENT_DOUBLE("argument", "([Ljava/lang/Object;ID)[Ljava/lang/Object;"),
  BOXED_INT("boxed", "(I)Ljava/lang/Object;"),
  BOXED_LONG("boxed", "(J)Ljava/lang/Object;"),
  BOXED_FLOAT("boxed", "(F)Ljava/lang/Object;"),
  BOXED_DOUBLE("boxed", "(D)Ljava/lang/Object;"),
  HANDLE_MADE("handleMade", "(Ljava/lang/Object;)V"),
  MUTE("mute", "()I"),
  UNMUTE("unmute", "(I)V"),
  WRAPPER_MADE("wrapperMade", "(Ljava/lang/Object;I)V"),
  WRAPPED_READ("wrappedRead", "(Ljava/lang/Object;I)V"),
  PACKET_USED("packetUsed", "(Ljava/lang/Object;Ljava/lang/Object;ZI)V"),
  LOCKED_READ("lockedRead", "(Ljava/lang/Object;IILjava/lang/Object;)V"),
  LOCKED_BEGUN("lockedBegun", "(Ljava/lang/Object;ILjava/lang/Object;)V"),
  LOCKED_ENDED("lockedEnded", "(ILjava/lang/Object;Ljava/lang/Object;)V"),
  LOCKED_SHOWN("lockedShown", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;)V"),
  STAMP_KEPT("stampKept", "(JZI)V"),
  STAMP_DONE("stampDone", "(I)V"),
  FENCE("fence", "(I)V"),
  CONSTRUCTED("constructed", "(Ljava/lang/Object;)V"),
  REACHABLE("reachable", "(Ljava/lang/Object;)V"),
  REFERENCE_MADE("referenceMade", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
  ATOMIC_CALLING("atomicCalling", "(Ljava/lang/Object;III)V"),
  ATOMIC_CALLED("atomicCalled", "()V"),
  NATIVE_IO("nativeIo", "(Ljava/lang/String;I)V"),
  POSSIBLE_EDGE("possibleEdge", "(Ljava/lang/Object;Ljava/lang/String;)V"),
  MONITOR_ENTERING("monitorEntering", "(Ljava/lang/Object;)V"),
  MONITOR_ENTERED("monitorEntered", "(Ljava/lang/Object;I)V"),
  MONITOR_EXITING("monitorExiting", "(Ljava/lang/Object;)V"),
  WAITING("waiting", "(Ljava/lang/Object;)V"),
  WAITED("waited", "()V"),
  NOTIFYING("notifying", "(Ljava/lang/Object;)V"),
  FINALIZING("finalizing", "(Ljava/lang/Object;)V"),
  INITIALIZER_ENDING("initializerEnding", "(I)V"),
  CLASS_INITIALIZED("classInitialized", "(Ljava/lang/Object;Z)V"),
  CLASS_USED("classUsed", "(I)V");

  /** Internal name of the class that declares the hooks. */
  public static final String OWNER = Instructions.HOOK_CLASS;

  private static final Set<Hooks> TWINS =
      Set.of(
          READ_ARRAY,
          WRITE_ARRAY,
          AFTER_READ_FIELD,
          BEFORE_WRITE_FIELD,
          AFTER_READ_STATIC,
          CLASS_USED,
          STATE_CALL,
          STATE_CALL_AT,
          STATE_VALUE);

  final String method;
  final String descriptor;

  Hooks(String method, String descriptor) {
    this.method = method;
    this.descriptor = descriptor;
  }

  /**
   * The descriptor of the hook's twin that takes the thread's state last; null where it has none.
   */
  String descriptorWithThread() {
    return TWINS.contains(this)
        ? descriptor.replace(")", "Ldev/redflag/runtime/thread/ThreadState;)")
        : null;
  }
}

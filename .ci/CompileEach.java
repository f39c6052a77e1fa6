import javax.tools.ToolProvider;

/**
 * Runs the compiler once for each file of arguments. They share this JVM, because Error Prone takes
 * longer to load and to warm up than to check most modules.
 */
final class CompileEach {
  private CompileEach() {}

  public static void main(String[] argumentFiles) {
    int status = 0;
    for (String file : argumentFiles) {
      status |= ToolProvider.getSystemJavaCompiler().run(null, null, null, "@" + file);
    }
    System.exit(status);
  }
}

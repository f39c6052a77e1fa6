package dev.redflag.agent.transform;

import dev.redflag.instrument.jdk.EntryFieldWeaver;
import dev.redflag.instrument.jdk.JdkWeaver;
import dev.redflag.runtime.shadow.EntryFields;
import jdk.internal.access.SharedSecrets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which JDK classes are passed to {@link EntryFieldWeaver}. */
@NullMarked
final class JdkEntryFields {
  private final JdkWeaver weaver;
  private final boolean hasMapNode = tryDefineMapNode();

  JdkEntryFields(JdkWeaver weaver) {
    this.weaver = weaver;
  }

  /**
   * Returns true if the objects of a class, or the nodes of the map, get the field.
   *
   * @param loaded the class if it is retransformed, in which case its fields must stay the same
   */
  boolean appliesTo(String internalName, @Nullable Class<?> loaded) {
    if (internalName.equals(EntryFieldWeaver.MAP)) {
      return hasMapNode;
    }
    return internalName.startsWith("java/util/concurrent/")
        && weaver.hasOwnRules(internalName)
        && (loaded == null || EntryFields.isDeclaredBy(loaded));
  }

  /** The class is initialized here, so that the map's code never has to load it. */
  private static boolean tryDefineMapNode() {
    try {
      Class<?> node =
          SharedSecrets.getJavaLangAccess()
              .defineClass(
                  null, EntryFieldWeaver.MAP_NODE, EntryFieldWeaver.mapNodeClass(), null, null);
      Class.forName(node.getName(), true, null);
      return EntryFieldWeaver.fitsMapNode(node.getSuperclass());
    } catch (LinkageError | ClassNotFoundException changedJdk) {
      return false; // The nodes then use the identity table, which is only slower.
    }
  }
}

package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeSymbol;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldNode;

/** A field of the scanned code. */
public final class ScannedField extends Declaration {
  public final ScannedClass owner;
  public final CodeSymbol symbol;

  ScannedField(ScannedClass owner, FieldNode node) {
    super(node.name, node.access, node.visibleAnnotations, node.invisibleAnnotations);
    this.owner = owner;
    this.symbol = new CodeSymbol(owner.name, name, Type.getType(node.desc).getDescriptor());
  }

  @Override
  public String toString() {
    return owner + "." + name;
  }
}

package paxoslab.solution.bytecode;

import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Rewrites a student's uses of JDK methods that depend on the machine's default charset or line
 * separator, so that runs are the same everywhere. Most are redirected to {@link
 * paxoslab.guard.PortableText}.
 */
final class TextRedirects {
  private static final String PORTABLE_TEXT = "paxoslab/guard/PortableText";

  /**
   * The members to redirect, as {@code owner.name}. A descriptor follows if only that overload
   * depends on a default.
   */
  private static final Set<String> REDIRECTED_MEMBERS =
      NameTable.names(
          """
          java/lang/String. format formatted getBytes()[B <init>([B)V <init>([BII)V
          java/lang/System.lineSeparator
          java/io/InputStreamReader.<init>(Ljava/io/InputStream;)V
          java/io/OutputStreamWriter.<init>(Ljava/io/OutputStream;)V
          java/util/Formatter. format <init>(Ljava/io/OutputStream;)V
          java/util/Scanner.<init>(Ljava/io/InputStream;)V
          """);

  private TextRedirects() {}

  static boolean covers(String owner, String name, String descriptor) {
    String member = owner + "." + name;
    return REDIRECTED_MEMBERS.contains(member) || REDIRECTED_MEMBERS.contains(member + descriptor);
  }

  /** Emits the replacement of a covered call, whose arguments are on the stack. */
  static void emitCall(
      MethodVisitor code, int opcode, String owner, String name, String descriptor) {
    if (!name.equals("<init>")) {
      String parameters =
          opcode == Opcodes.INVOKESTATIC ? descriptor : withReceiver(owner, descriptor);
      code.visitMethodInsn(Opcodes.INVOKESTATIC, PORTABLE_TEXT, name, parameters, false);
      return;
    }
    // The object is already allocated, so call the constructor that takes a charset.
    String extraParameters = "Ljava/nio/charset/Charset;";
    code.visitFieldInsn(
        Opcodes.GETSTATIC, "java/nio/charset/StandardCharsets", "UTF_8", extraParameters);
    if (owner.equals("java/util/Formatter")) {
      code.visitFieldInsn(Opcodes.GETSTATIC, "java/util/Locale", "US", "Ljava/util/Locale;");
      extraParameters += "Ljava/util/Locale;";
    }
    code.visitMethodInsn(
        opcode, owner, name, descriptor.replace(")", extraParameters + ")"), false);
  }

  /** The replacement of a covered method reference. */
  static Handle redirectReference(Handle original) {
    String owner = original.getOwner();
    String name = original.getName();
    String descriptor = original.getDesc();
    if (original.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
      name = "new" + owner.substring(owner.lastIndexOf('/') + 1);
      descriptor = descriptor.replace(")V", ")L" + owner + ";");
    } else if (original.getTag() != Opcodes.H_INVOKESTATIC) {
      descriptor = withReceiver(owner, descriptor);
    }
    return new Handle(Opcodes.H_INVOKESTATIC, PORTABLE_TEXT, name, descriptor, false);
  }

  private static String withReceiver(String owner, String descriptor) {
    return "(L" + owner + ";" + descriptor.substring(1);
  }
}

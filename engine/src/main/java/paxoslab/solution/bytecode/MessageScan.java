package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.signature.SignatureReader;
import org.objectweb.asm.signature.SignatureVisitor;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.solution.bytecode.ClassScan.Found;

/** Checks the messages and handlers that a student declares, before any message is sent. */
final class MessageScan {
  private static final String RECORD = "java/lang/Record";
  private static final Pattern REPLY = Pattern.compile("L" + StudentClasses.REQUEST + "<L([^;<]+)");

  /** The JDK's types that a decoded value can have. */
  private static final Set<String> SENDABLE =
      NameTable.names(
          """
          java/lang/ Boolean Byte Character Double Float Integer Long Short String
          java/lang/ CharSequence Comparable Iterable Number Object
          java/util/ Collection List
          """);

  private final StudentClasses student;
  private final SourceLines sources;
  private final List<Found> found = new ArrayList<>();
  private final Set<String> checkedRecords = new HashSet<>();

  MessageScan(StudentClasses student, SourceLines sources) {
    this.student = student;
    this.sources = sources;
  }

  List<Found> problems() {
    for (ClassNode node : student.all()) {
      if (student.isSubtype(node.name, StudentClasses.REQUEST) && !isInterface(node.name)) {
        checkRequest(node);
      }
      if (student.isSubtype(node.name, StudentClasses.OWN_MESSAGES)) {
        checkHandlers(node);
      }
    }
    return found;
  }

  private void checkRequest(ClassNode request) {
    int line = Lines.ofClass(request);
    String name = name(request.name);
    String reply = replyOf(request.name);
    if (!student.isSubtype(request.name, RECORD)) {
      reject(request, line, "a request that is no record", "declare " + name + " as a record");
    } else if (reply != null && !isReply(reply)) {
      String advice = "wrap it in a record, such as " + name + "Reply";
      reject(request, line, "the reply type " + name(reply), advice);
    } else {
      checkFields(request.name);
      if (reply != null) {
        checkFields(reply);
      }
    }
  }

  /** The {@code R} of a request's {@code Request<R>}; null if that is raw or a type variable. */
  private @Nullable String replyOf(String request) {
    for (String type : student.supertypes(request)) {
      Matcher reply = REPLY.matcher(student.find(type).map(node -> node.signature).orElse(""));
      if (reply.find()) {
        return reply.group(1);
      }
    }
    return null;
  }

  private void checkHandlers(ClassNode server) {
    Set<String> handled = new HashSet<>();
    for (MethodNode method : server.methods) {
      int kind = method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_BRIDGE);
      if (kind != Opcodes.ACC_PUBLIC || !student.takesOwnRequest(method)) {
        continue;
      }
      int line = Lines.first(method);
      String request = Type.getArgumentTypes(method.desc)[0].getInternalName();
      String name = name(request);
      if (isInterface(request)) {
        reject(server, line, "a handler of the interface " + name, "write one for each record");
      } else if (!handled.add(request)) {
        String advice = "only its handler may be public";
        reject(server, line, "a second public method that takes " + name, advice);
      } else {
        checkReturnType(server, method, request);
      }
    }
  }

  private void checkReturnType(ClassNode server, MethodNode handler, String request) {
    Type returned = Type.getReturnType(handler.desc);
    String actual = returned.getSort() == Type.OBJECT ? returned.getInternalName() : "";
    String declared = replyOf(request);
    boolean fits =
        !actual.isEmpty()
            && (declared == null ? isReply(actual) : student.isSubtype(actual, declared));
    if (!fits) {
      String what =
          "a handler of %s that returns %s".formatted(name(request), name(returned.getClassName()));
      String wanted = declared == null ? "a record" : name(declared);
      reject(server, Lines.first(handler), what, "return " + wanted + ", or make it private");
    }
  }

  /** Checks a record of the student's, and those that it holds. */
  private void checkFields(String type) {
    ClassNode record = student.find(type).orElse(null);
    if (record == null || !student.isSubtype(type, RECORD) || !checkedRecords.add(type)) {
      return;
    }
    for (FieldNode field : record.fields) {
      if ((field.access & Opcodes.ACC_STATIC) == 0) {
        new SignatureReader(Objects.requireNonNullElse(field.signature, field.desc))
            .acceptType(new FieldCheck(record, field));
      }
    }
  }

  /** Visits a field's type and its type arguments. */
  private final class FieldCheck extends SignatureVisitor {
    private final ClassNode record;
    private final FieldNode field;

    FieldCheck(ClassNode record, FieldNode field) {
      super(Opcodes.ASM9);
      this.record = record;
      this.field = field;
    }

    @Override
    public SignatureVisitor visitArrayType() {
      unsendable("an array");
      return this;
    }

    @Override
    public void visitClassType(String type) {
      if (SENDABLE.contains(type) || isReply(type) || student.isSubtype(type, "java/lang/Enum")) {
        checkFields(type);
      } else {
        unsendable("the type " + name(type));
      }
    }

    private void unsendable(String what) {
      reject(
          record,
          sources.lineOfComponent(Lines.fileOf(record), record.name, field.name),
          "%s in the message field %s.%s".formatted(what, name(record.name), field.name),
          "use strings, numbers, booleans, enums, records, and a List of these");
    }
  }

  /** True for a valid reply type: a record, or an interface that several records implement. */
  private boolean isReply(String type) {
    return student.isSubtype(type, RECORD)
        || isInterface(type)
        || student.isOfLab(type)
        || type.equals(StudentClasses.REQUEST);
  }

  private boolean isInterface(String type) {
    return student.find(type).filter(it -> (it.access & Opcodes.ACC_INTERFACE) != 0).isPresent();
  }

  private static String name(String type) {
    return type.replaceFirst(".*[/.$](?=.)", "");
  }

  private void reject(ClassNode in, int line, String what, String advice) {
    found.add(new Found(Lines.fileOf(in), line, what, advice));
  }
}

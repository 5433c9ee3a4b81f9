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

/**
 * Checks the messages and handlers that a student declares, in a lab that lets students design
 * their own protocol. Each request must be a record whose fields the simulator can copy. A server
 * may have only one public handler for each request, and it must return the request's reply type.
 */
final class MessageScan {
  private static final String RECORD = "java/lang/Record";

  /** Finds {@code p/Pong} in a class signature with {@code Lpaxoslab/api/Request<Lp/Pong;>;}. */
  private static final Pattern REPLY_TYPE =
      Pattern.compile("L" + StudentClasses.REQUEST + "<L([^;<]+)");

  /** The JDK's types that a decoded value can have. */
  private static final Set<String> SENDABLE_TYPES =
      NameTable.names(
          """
          java/lang/ Boolean Byte Character Double Float Integer Long Short String
          java/lang/ CharSequence Comparable Iterable Number Object
          java/util/ Collection List
          """);

  private final StudentClasses student;
  private final SourceLines sources;
  private final List<Found> problems = new ArrayList<>();
  private final Set<String> checkedRecords = new HashSet<>();

  MessageScan(StudentClasses student, SourceLines sources) {
    this.student = student;
    this.sources = sources;
  }

  /** Scans all classes, and returns the problems. Call it only once. */
  List<Found> problems() {
    for (ClassNode node : student.all()) {
      if (student.isSubtype(node.name, StudentClasses.REQUEST) && !isInterface(node.name)) {
        checkRequest(node);
      }
      boolean isServerWithOwnMessages = student.isSubtype(node.name, StudentClasses.OWN_MESSAGES);
      if (isServerWithOwnMessages) {
        checkHandlers(node);
      }
    }
    return problems;
  }

  private void checkRequest(ClassNode request) {
    int line = Lines.ofClass(request);
    String name = simpleName(request.name);
    String reply = declaredReplyType(request.name);
    if (!student.isSubtype(request.name, RECORD)) {
      reject(request, line, "a request that is no record", "declare " + name + " as a record");
    } else if (reply != null && !isMessageType(reply)) {
      String advice = "wrap it in a record, such as " + name + "Reply";
      reject(request, line, "the reply type " + simpleName(reply), advice);
    } else {
      checkFields(request.name);
      if (reply != null) {
        checkFields(reply);
      }
    }
  }

  /** The {@code R} of a request's {@code Request<R>}; null if that is raw or a type variable. */
  private @Nullable String declaredReplyType(String request) {
    for (String type : student.supertypes(request)) {
      Matcher reply = REPLY_TYPE.matcher(student.find(type).map(node -> node.signature).orElse(""));
      if (reply.find()) {
        return reply.group(1);
      }
    }
    return null;
  }

  private void checkHandlers(ClassNode server) {
    Set<String> handled = new HashSet<>();
    for (MethodNode method : server.methods) {
      int modifiers =
          method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_BRIDGE);
      boolean isPublicInstanceMethod = modifiers == Opcodes.ACC_PUBLIC;
      if (!isPublicInstanceMethod || !student.takesOwnRequest(method)) {
        continue;
      }
      int line = Lines.first(method);
      String request = Type.getArgumentTypes(method.desc)[0].getInternalName();
      String name = simpleName(request);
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
    String declared = declaredReplyType(request);
    if (!isValidReply(returned, declared)) {
      String problem =
          "a handler of %s that returns %s"
              .formatted(simpleName(request), simpleName(returned.getClassName()));
      String expected = declared == null ? "a record" : simpleName(declared);
      reject(server, Lines.first(handler), problem, "return " + expected + ", or make it private");
    }
  }

  private boolean isValidReply(Type returned, @Nullable String declaredReply) {
    if (returned.getSort() != Type.OBJECT) {
      return false;
    }
    String type = returned.getInternalName();
    return declaredReply == null ? isMessageType(type) : student.isSubtype(type, declaredReply);
  }

  /**
   * Checks that the fields of a student's record can be sent, including those of nested records.
   */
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
      rejectField("an array");
      return this;
    }

    @Override
    public void visitClassType(String type) {
      if (SENDABLE_TYPES.contains(type)
          || isMessageType(type)
          || student.isSubtype(type, "java/lang/Enum")) {
        checkFields(type);
      } else {
        rejectField("the type " + simpleName(type));
      }
    }

    private void rejectField(String problem) {
      reject(
          record,
          sources.lineOfComponent(Lines.fileOf(record), record.name, field.name),
          "%s in the message field %s.%s".formatted(problem, simpleName(record.name), field.name),
          "use strings, numbers, booleans, enums, records, and a List of these");
    }
  }

  /**
   * True for a type that can be a reply, or be nested in a message: a record, an interface of the
   * student's, a type of the lab's API, or Request.
   */
  private boolean isMessageType(String type) {
    return student.isSubtype(type, RECORD)
        || isInterface(type)
        || student.isOfLab(type)
        || type.equals(StudentClasses.REQUEST);
  }

  private boolean isInterface(String type) {
    return student
        .find(type)
        .filter(node -> (node.access & Opcodes.ACC_INTERFACE) != 0)
        .isPresent();
  }

  /** Returns {@code Ping} for {@code p/Server$Ping} or {@code p.Ping}. */
  private static String simpleName(String type) {
    return type.replaceFirst(".*[/.$](?=.)", "");
  }

  private void reject(ClassNode owner, int line, String problem, String advice) {
    problems.add(new Found(Lines.fileOf(owner), line, problem, advice));
  }
}

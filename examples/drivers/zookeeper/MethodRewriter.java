import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Applies Redirects and Hooks to one method, and hands its locks to Monitors. It changes no logic of the protocol. */
final class MethodRewriter implements Opcodes {
  private final String owner;
  private final MethodNode method;
  private final InsnList code;

  MethodRewriter(String owner, MethodNode method) {
    this.owner = owner;
    this.method = method;
    this.code = method.instructions;
  }

  void rewrite() {
    if (isAmong(Hooks.EMPTIED)) {
      empty();
      return;
    }
    for (AbstractInsnNode instruction : code.toArray()) redirect(instruction);
    if ((method.access & (ACC_SYNCHRONIZED | ACC_STATIC)) == ACC_SYNCHRONIZED) lockExplicitly();
    // Each insertion goes to the very start, so a thread pauses first.
    if (isAmong(Hooks.WRITING)) code.insert(call(Disk.class, "willChange", "()V"));
    if (isAmong(Hooks.PAUSING)) {
      code.insert(call(Pauses.class, "before", "(Ljava/lang/String;)V"));
      code.insert(new LdcInsnNode(method.name));
    }
  }

  private boolean isAmong(List<Hooks.Member> members) {
    for (Hooks.Member member : members) {
      if (member.name().equals(method.name) && owner.equals(Hooks.PACKAGE + member.owner())) return true;
    }
    return false;
  }

  private void empty() {
    code.clear();
    code.add(new InsnNode(RETURN));
    method.tryCatchBlocks.clear();
    method.localVariables = null;
  }

  private void redirect(AbstractInsnNode instruction) {
    switch (instruction.getOpcode()) {
      case MONITORENTER -> code.set(instruction, monitorCall("lock"));
      case MONITOREXIT -> code.set(instruction, monitorCall("unlock"));
      case NEW -> {
        var creation = (TypeInsnNode) instruction;
        creation.desc = Redirects.classFor(owner, creation.desc);
      }
      case INVOKEVIRTUAL, INVOKESPECIAL, INVOKESTATIC, INVOKEINTERFACE -> redirectCall((MethodInsnNode) instruction);
      default -> {}
    }
  }

  private void redirectCall(MethodInsnNode original) {
    if (original.name.equals("<init>")) {
      original.owner = Redirects.classFor(owner, original.owner);
      return;
    }
    Class<?> target = Redirects.targetOf(original.owner + "." + original.name + original.desc);
    if (target == null) return;
    // The receiver becomes the first argument.
    boolean hasReceiver = original.getOpcode() != INVOKESTATIC;
    String signature = hasReceiver ? "(Ljava/lang/Object;" + original.desc.substring(1) : original.desc;
    code.set(original, call(target, target == Warnings.class ? "log" : original.name, signature));
  }

  /** Turns a synchronized method into `lock(this); try { ... } finally { unlock(this); }`. */
  private void lockExplicitly() {
    method.access &= ~ACC_SYNCHRONIZED;
    for (AbstractInsnNode instruction : code.toArray()) {
      boolean returns = instruction.getOpcode() >= IRETURN && instruction.getOpcode() <= RETURN;
      if (returns) code.insertBefore(instruction, monitorCallOnThis("unlock"));
    }
    var start = new LabelNode();
    var handler = new LabelNode();
    code.insert(start);
    code.insert(monitorCallOnThis("lock"));
    code.add(handler);
    code.add(new FrameNode(F_FULL, 1, new Object[] {owner}, 1, new Object[] {"java/lang/Throwable"}));
    code.add(monitorCallOnThis("unlock"));
    code.add(new InsnNode(ATHROW));
    method.tryCatchBlocks.add(new TryCatchBlockNode(start, handler, handler, null));
  }

  private static InsnList monitorCallOnThis(String name) {
    var instructions = new InsnList();
    instructions.add(new VarInsnNode(ALOAD, 0));
    instructions.add(monitorCall(name));
    return instructions;
  }

  private static MethodInsnNode monitorCall(String name) {
    return call(Monitors.class, name, "(Ljava/lang/Object;)V");
  }

  private static MethodInsnNode call(Class<?> target, String name, String signature) {
    return new MethodInsnNode(INVOKESTATIC, Type.getInternalName(target), name, signature);
  }
}

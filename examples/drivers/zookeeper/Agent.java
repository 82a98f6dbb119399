import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Rewrites ZooKeeper's classes in memory while they load. The jars stay as they were released. */
public final class Agent implements ClassFileTransformer {
  public static void premain(String ignored, Instrumentation jvm) {
    jvm.addTransformer(new Agent());
  }

  @Override
  public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
    if (name == null || !name.startsWith(Hooks.PACKAGE)) return null;
    try {
      return rewritten(bytes);
    } catch (Throwable failure) {
      // The JVM would ignore the failure, and load the class with its real threads and sockets.
      System.err.println("cannot rewrite " + name + ": " + failure);
      Runtime.getRuntime().halt(1);
      return null;
    }
  }

  private static byte[] rewritten(byte[] bytes) {
    var type = new ClassNode();
    new ClassReader(bytes).accept(type, 0);
    type.superName = Redirects.classFor(type.name, type.superName);
    for (MethodNode method : type.methods) {
      if (method.instructions.size() > 0) new MethodRewriter(type.name, method).rewrite();
    }
    var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }
}

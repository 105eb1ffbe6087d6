// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Loads the shipped completers, gates and markers so that a process of theirs takes milliseconds. Their calls for
 * time, threads and sockets go to {@link Substitutes}, and their static fields can be initialised again.
 */
public final class RewritingLoader extends ClassLoader {
    private static final String REWRITTEN = "io\\.github\\.backstop\\.(ra\\.xa\\.|jdbc\\.|common\\.DurableFiles"
            + "|platform\\.recovery\\.|ra\\.recovery\\.RealDeployment).*";
    private static final String INITIALISER = "initialiseStaticFields";
    private static final Set<String> SUBSTITUTES = Stream.of(Substitutes.class.getDeclaredMethods())
            .map(method -> method.getName() + Type.getMethodDescriptor(method)).collect(Collectors.toSet());

    private final Set<String> emptied;
    /** In the order in which they ended, so that each comes after those that it needs. */
    private final List<Method> initialisers = new ArrayList<>();

    /** @param plantedFault {@code Class.method} of a method that is to do nothing or return false; empty for none */
    RewritingLoader(String plantedFault) {
        super(RewritingLoader.class.getClassLoader());
        emptied = Set.of(plantedFault, "LogMessage.log", "XaMessage.log");
    }

    /** Each rewritten class calls this. */
    public static void initialised(Class<?> type) throws NoSuchMethodException {
        Method initialiser = type.getDeclaredMethod(INITIALISER);
        initialiser.setAccessible(true);
        ((RewritingLoader) type.getClassLoader()).initialisers.add(initialiser);
    }

    List<Class<?>> classesWithState() {
        return initialisers.stream().<Class<?>>map(Method::getDeclaringClass).toList();
    }

    /** Forgets whatever the last process had in memory. */
    void restart() throws ReflectiveOperationException {
        for (Method initialiser : List.copyOf(initialisers)) {
            initialiser.invoke(null);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.matches(REWRITTEN) || findLoadedClass(name) != null) {
            return super.loadClass(name, resolve);
        }
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            ClassReader reader = new ClassReader(in);
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            reader.accept(new Rewriter(reader, writer), 0);
            byte[] code = writer.toByteArray();
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private final class Rewriter extends ClassVisitor {
        private final String className;
        private final boolean hasState;

        Rewriter(ClassReader reader, ClassWriter writer) {
            super(Opcodes.ASM9, writer);
            className = reader.getClassName();
            hasState = (reader.getAccess() & (Opcodes.ACC_ENUM | Opcodes.ACC_INTERFACE)) == 0;
        }

        @Override
        public FieldVisitor visitField(int access, String name, String type, String signature, Object value) {
            boolean reset = hasState && Modifier.isStatic(access);
            return super.visitField(reset ? access & ~Opcodes.ACC_FINAL : access, name, type, signature, value);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
            if (emptied.contains(className.substring(className.lastIndexOf('/') + 1) + "." + name)) {
                method.visitInsn(Opcodes.ICONST_0);
                end(method, type);
                return null;
            }
            if (hasState && name.equals("<clinit>")) {
                method.visitMethodInsn(Opcodes.INVOKESTATIC, className, INITIALISER, type, false);
                method.visitLdcInsn(Type.getObjectType(className));
                method.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(RewritingLoader.class),
                        "initialised", "(Ljava/lang/Class;)V", false);
                end(method, type);
                return new Redirector(super.visitMethod(access, INITIALISER, type, signature, thrown));
            }
            return new Redirector(method);
        }

        private static void end(MethodVisitor method, String type) {
            method.visitInsn(Type.getReturnType(type).getOpcode(Opcodes.IRETURN));
            method.visitMaxs(0, 0);
        }
    }

    private static final class Redirector extends MethodVisitor {
        Redirector(MethodVisitor method) {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            String asStatic = opcode == Opcodes.INVOKESTATIC ? type : "(L" + owner + ";" + type.substring(1);
            if (SUBSTITUTES.contains(name + asStatic)) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(Substitutes.class), name, asStatic,
                        false);
            } else {
                super.visitMethodInsn(opcode, owner, name, type, isInterface);
            }
        }
    }
}

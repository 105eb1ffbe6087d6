// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.edition;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** Gives the interceptor's copies of other modules' classes the names that they have in its Jakarta jar. */
final class Relocation extends Remapper {
    private static final String BACKSTOP = "io/github/backstop/";
    private static final String INTERCEPTOR = BACKSTOP + "ejb/";
    private static final String COPIES = INTERCEPTOR + "internal/";

    private Relocation() {
        super(Opcodes.ASM9);
    }

    /** Returns the name that a class has in its source. */
    static String original(String name) {
        return name.replace(COPIES, BACKSTOP);
    }

    static boolean isInInterceptor(String name) {
        return name.startsWith(INTERCEPTOR);
    }

    static String ofName(String name) {
        return name.startsWith(BACKSTOP) && !isInInterceptor(name) ? COPIES + name.substring(BACKSTOP.length()) : name;
    }

    static byte[] ofClass(byte[] original) {
        ClassWriter copy = new ClassWriter(0);
        new ClassReader(original).accept(new ClassRemapper(copy, new Relocation()), 0);
        return copy.toByteArray();
    }

    @Override
    public String map(String name) {
        return ofName(name);
    }
}

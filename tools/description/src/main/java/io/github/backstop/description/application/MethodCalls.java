// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.ConstantInterfaceMethodref;
import org.apache.bcel.classfile.ConstantMethodref;
import org.apache.bcel.classfile.ConstantPool;

/** The methods and constructors that a class calls, each spelt like {@code javax.jms.Session.commit ()V}. */
final class MethodCalls {

    private MethodCalls() { }

    static boolean anyMatch(String entry, byte[] classFile, Pattern call) {
        try {
            ConstantPool pool = new ClassParser(new ByteArrayInputStream(classFile), entry).parse().getConstantPool();
            return Stream.of(pool.getConstantPool())
                    .filter(one -> one instanceof ConstantMethodref || one instanceof ConstantInterfaceMethodref)
                    .map(pool::constantToString).anyMatch(call.asMatchPredicate());
        } catch (IOException | RuntimeException damaged) {
            return false; // the conversion reports that
        }
    }
}

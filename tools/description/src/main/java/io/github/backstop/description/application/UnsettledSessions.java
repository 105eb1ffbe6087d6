// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.JavaClass;
import org.apache.bcel.classfile.Method;
import org.apache.bcel.generic.ConstantPoolGen;
import org.apache.bcel.generic.ICONST;
import org.apache.bcel.generic.INVOKEINTERFACE;
import org.apache.bcel.generic.Instruction;
import org.apache.bcel.generic.InstructionList;

/**
 * Finds a class that asks for a transacted or client-acknowledged session, and never commits or acknowledges. IBM's
 * adapter ignores that request, whereas Backstop grants it outside a global transaction.
 */
final class UnsettledSessions {
    private static final int SESSION_TRANSACTED = 0;
    private static final int CLIENT_ACKNOWLEDGE = 2;
    private static final Pattern OPENS = Pattern.compile(
            "(javax|jakarta)\\.jms\\.\\w*Connection(Factory)?\\.create(\\w*Session|Context)");
    private static final Pattern SETTLES = Pattern.compile(
            "(javax|jakarta)\\.jms\\.(\\w*Session|JMSContext|\\w*Message)\\.(commit|acknowledge) .*");
    private static final Pattern ENTERPRISE_BEAN = Pattern.compile(
            "/ejb/(MessageDriven|Stateless|Stateful|Singleton|SessionBean)");
    /** The values of the annotations that take a bean's container transaction away. */
    private static final Pattern NO_TRANSACTION = Pattern.compile("\\b(BEAN|NOT_SUPPORTED|SUPPORTS|NEVER)\\b");

    private final Map<Path, String> findings = new TreeMap<>();

    void add(Path file, String entry, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (!entry.endsWith(".class") || !text.contains("/jms/")) {
            return;
        }
        boolean inContainerTransaction = ENTERPRISE_BEAN.matcher(text).find() && !NO_TRANSACTION.matcher(text).find();
        if (!inContainerTransaction && asksToSettle(entry, bytes) && !MethodCalls.anyMatch(entry, bytes, SETTLES)) {
            findings.put(file, "creates a transacted or client-acknowledged JMS session, and neither commits nor "
                    + "acknowledges. The new factories then undo what it sends and receives. If it runs outside a "
                    + "global transaction, create the session with transacted=false and AUTO_ACKNOWLEDGE");
        }
    }

    private static boolean asksToSettle(String entry, byte[] bytes) {
        try {
            JavaClass type = new ClassParser(new ByteArrayInputStream(bytes), entry).parse();
            ConstantPoolGen pool = new ConstantPoolGen(type.getConstantPool());
            for (Method method : type.getMethods()) {
                if (method.getCode() != null
                        && asksToSettle(new InstructionList(method.getCode().getCode()).getInstructions(), pool)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | RuntimeException damaged) {
            return false; // the conversion reports that
        }
    }

    /** Sees only constant arguments, which are the instructions just before the call. */
    private static boolean asksToSettle(Instruction[] code, ConstantPoolGen pool) {
        for (int i = 2; i < code.length; i++) {
            if (!(code[i] instanceof INVOKEINTERFACE call)
                    || !OPENS.matcher(call.getClassName(pool) + "." + call.getMethodName(pool)).matches()) {
                continue;
            }
            String signature = call.getSignature(pool);
            boolean transacted = signature.startsWith("(ZI)") ? isConstant(code[i - 2], 1)
                    : isConstant(code[i - 1], SESSION_TRANSACTED);
            if (signature.contains("I)") && (transacted || isConstant(code[i - 1], CLIENT_ACKNOWLEDGE))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isConstant(Instruction instruction, int value) {
        return instruction instanceof ICONST constant && constant.getValue().intValue() == value;
    }

    List<Change> changes() {
        return findings.entrySet().stream().map(one -> new Change(one.getKey(), one.getValue()).whenCalled()).toList();
    }
}

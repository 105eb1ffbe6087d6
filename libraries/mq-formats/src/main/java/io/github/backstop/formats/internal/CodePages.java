// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.internal;

import java.util.Set;

/** Java's name for each CCSID, as IBM's client has it. The queue manager's CodePagesTest compares the two. */
public final class CodePages {
    private static final int VARIANT_STEP = 4096;
    /** The client reads each of these as the CCSID that remains after a division by {@value #VARIANT_STEP}. */
    private static final Set<Integer> VARIANTS = Set.of(
            4133, 4369, 4373, 4374, 4376, 4380, 4381, 4386, 4393, 4396, 4516, 4520, 4533, 4596, 4929, 4934, 4946, 4948,
            4951, 4952, 4953, 4960, 4964, 4965, 4966, 4967, 4970, 5014, 5026, 5028, 5029, 5031, 5033, 5035, 5045, 5046,
            5050, 5060, 5066, 5142, 5143, 5477, 5479, 5488, 8229, 8489, 8492, 8629, 8692, 9025, 9026, 9030, 9047, 9056,
            9060, 9066, 9122, 9124, 9125, 9127, 9131, 9142, 9146, 12325, 12588, 12725, 12788, 13152, 13218, 13221,
            13223, 13238, 13242, 16421, 16821, 16884, 17314, 20517, 20917, 20980, 24613, 25076, 29172, 32805, 33058,
            33268, 33618, 33698, 37364, 41460, 45556, 49652, 53748);

    private CodePages() {
    }

    /** Returns a name that the JDK may not know. It is not for the CCSIDs whose byte order varies, such as 1200. */
    public static String charsetName(int ccsid) {
        int base = VARIANTS.contains(ccsid) ? ccsid % VARIANT_STEP : ccsid;
        return switch (base) {
            case 367 -> "US-ASCII";
            case 806 -> "x-ISCII91";
            case 819, 61699, 61710 -> "ISO-8859-1";
            case 878 -> "KOI8-R";
            case 912 -> "ISO-8859-2";
            case 923 -> "ISO-8859-15";
            case 932 -> "x-IBM942C";
            case 943 -> "x-IBM943C";
            case 954 -> "x-IBM33722";
            case 1201 -> "UTF-16BE";
            case 1202 -> "UTF-16LE";
            case 1208 -> "UTF-8";
            case 1392 -> "GB18030";
            case 2022 -> "ISO-2022-JP";
            case 5601 -> "x-IBM970";
            case 8478 -> "IBM284";
            case 61696, 61711, 61712 -> "IBM500";
            case 61697, 61698 -> "IBM850";
            default -> base >= 1250 && base <= 1258 ? "windows-" + base : "Cp" + (base < 100 ? "0" : "") + base;
        };
    }
}

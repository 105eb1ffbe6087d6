// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands, attributes and values that IBM MQ has and this queue manager lacks. */
final class NotEmulated {

    /** Objects by verb. */
    private static final Set<String> COMMANDS = table("""
            ALTER DEFINE DELETE DISPLAY: BUFFPOOL BP CFSTRUCT PSID STGCLASS STC
            ALTER: SECURITY SEC SMDS TRACE
            ARCHIVE: LOG
            BACKUP RECOVER: CFSTRUCT
            DEFINE: LOG MAXSMSGS MAXSM
            DELETE: POLICY
            DISPLAY: APSTATUS ARCHIVE AUTHSERV CFSTATUS CHINIT CLUSQMGR CMDSERV GROUP LOG MAXSMSGS POLICY QCLUSTER QC
            DISPLAY: SECURITY SMDS SMDSCONN SVSTATUS SYSTEM TCLUSTER THREAD TRACE USAGE
            MOVE: QLOCAL
            PURGE: CHANNEL
            RECOVER: BSDS
            REFRESH: CLUSTER
            RESET: CFSTRUCT CLUSTER QMGR QSTATS SMDS TPIPE
            RESOLVE: INDOUBT
            RESUME SUSPEND: QMGR
            RVERIFY: SECURITY
            SET: ARCHIVE LOG POLICY SYSTEM
            START STOP: CMDSERV QMGR SERVICE SMDSCONN TRACE
            STOP: CHINIT
            """);

    /** Attributes, or single values of them, by object. */
    private static final Set<String> ATTRIBUTES = table("""
            QLOCAL QMODEL: CFSTRUCT INDXTYPE STGCLASS
            CHANNEL: CHLDISP DEFCDISP PASSWORD SPLPROT RESETSEQ(NO)
            AUTHINFO: LDAPPWD
            AUTHREC: IGNSTATE
            CHINIT: ENVPARM
            NAMELIST: NLTYPE
            PROCESS: APPLTYPE(IMS) APPLTYPE(NOTESAGENT) APPLTYPE(OS2) APPLTYPE(OS390) APPLTYPE(VMS) APPLTYPE(WLM)
            SECURITY: TYPE(CLASSES)
            TOPIC: CAPEXPRY(NOLIMIT)
            QMGR: ACTCHL ADOPTCHK ADOPTMCA AUTHEVSC BRIDGEEV CERTQSGL CERTVPOL(NONE) CFCONLOS CHIADAPS CHIDISPS CHISERVP
            QMGR: DNSGROUP DNSWLM EXPRYINT GROUPUR IGQ IGQAUT IGQUSER INITKEY KEYRPWD LSTRTMR LU62ARM LU62CHL LUGROUP
            QMGR: LUNAME MAXCHL OPORTMAX OPORTMIN RCVTIME RCVTMIN RCVTTYPE SCYCASE SQQMNAME SSLTASKS TCPCHL TCPKEEP
            QMGR: TCPNAME TCPSTACK TRAXSTR TRAXTBL
            """);

    private static final Map<String, String> NEAREST_VALUES = Map.of("DEFTYPE(SHAREDYN)", "PERMDYN",
            "PUTAUT(ONLYMCA)", "DEF", "PUTAUT(ALTMCA)", "CTX", "TRPTYPE(NETBIOS)", "LU62", "TRPTYPE(SPX)", "LU62");

    private static final Set<String> LISTS = Set.of("COMPHDR", "COMPMSG", "MSGDATA", "MSGEXIT", "RCVDATA", "RCVEXIT",
            "SENDDATA", "SENDEXIT", "SUITEB");

    private NotEmulated() {
    }

    static boolean isCommand(String verb, String object) {
        return COMMANDS.contains(verb + " " + object);
    }

    static boolean isAttribute(String object, String keyword) {
        return keyword.equals("QSGDISP") || keyword.equals("CMDSCOPE") || ATTRIBUTES.contains(object + " " + keyword);
    }

    /** Returns the value that stands in for one such as {@code DEFTYPE(SHAREDYN)}, or null. */
    static String nearestValue(String setting) {
        return NEAREST_VALUES.get(setting);
    }

    /** Returns whether IBM MQ takes a list where this queue manager stores one value, which has no effect. */
    static boolean isList(String keyword) {
        return LISTS.contains(keyword);
    }

    private static Set<String> table(String text) {
        return text.lines().map(line -> line.split(": ", 2))
                .flatMap(sides -> Stream.of(sides[0].split(" ", -1))
                        .flatMap(left -> Stream.of(sides[1].split(" ", -1)).map(right -> left + " " + right)))
                .collect(Collectors.toUnmodifiableSet());
    }
}

<%-- SPDX-License-Identifier: Apache-2.0 --%>
@param Comparable<?> instant
<%-- an Instant, or its text from an MXBean --%><time datetime="${instant.toString()}">${instant.toString()}</time>

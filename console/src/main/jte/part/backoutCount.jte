<%-- SPDX-License-Identifier: Apache-2.0 --%>
@param long delivery
@if(delivery > 0)(BackoutCount ${delivery - 1} before it)@endif
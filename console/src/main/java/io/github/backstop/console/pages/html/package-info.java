// SPDX-License-Identifier: Apache-2.0
/** What all pages share: templates, links and formats. */
package io.github.backstop.console.pages.html;

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import java.util.List;

/** IBM's adapter with listener ports built into it. */
class BuiltIbmAdapterIT extends IbmAdapterContract {

    @Override
    Site install(List<PortSpec> ports) {
        return IbmAdapterSite.built(ports);
    }
}

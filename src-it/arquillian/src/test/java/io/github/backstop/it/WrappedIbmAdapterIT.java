// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import java.util.List;

/** IBM's adapter, unchanged, beside backstop.rar. */
class WrappedIbmAdapterIT extends IbmAdapterContract {

    @Override
    Site install(List<PortSpec> ports) {
        return IbmAdapterSite.wrapped(ports);
    }
}

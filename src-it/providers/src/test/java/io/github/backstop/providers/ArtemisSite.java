// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import java.nio.file.Path;

abstract class ArtemisSite extends Site<Artemis> {
    @Override
    Artemis startBroker(Path directory) throws Exception {
        return new Artemis(directory);
    }
}

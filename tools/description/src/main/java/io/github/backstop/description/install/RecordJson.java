// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONException;
import org.json.JSONObject;

/** The stored form of the record. Files are named relative to its directory, so that a server can be moved. */
final class RecordJson {
    private static final int FORMAT = 1;

    private final Path directory;

    RecordJson(Path directory) {
        this.directory = directory;
    }

    String write(InstallRecord record) {
        JSONObject json = new JSONObject().put("format", FORMAT)
                .put("unfinished", record.unfinished().stream().map(this::write).toList())
                .put("salt", record.variables().salt()).put("variables", record.variables().hashes());
        record.installed().ifPresent(release -> json.put("installed", write(release)));
        record.previous().ifPresent(release -> json.put("previous", write(release)));
        return json.toString(1) + "\n";
    }

    /** @throws JSONException if it is damaged, or of another format */
    InstallRecord read(String text) {
        JSONObject json = new JSONObject(text);
        if (json.getInt("format") != FORMAT) {
            throw new JSONException("it has the format " + json.getInt("format") + " of a later release");
        }
        return new InstallRecord(Optional.ofNullable(json.optJSONObject("installed")).map(this::release),
                Optional.ofNullable(json.optJSONObject("previous")).map(this::release),
                objects(json, "unfinished").map(this::release).toList(),
                new Fingerprints(json.getString("salt"), texts(json.getJSONObject("variables"))));
    }

    private JSONObject write(Release release) {
        return new JSONObject().put("objects", release.objects().stream().map(this::write).toList())
                .put("ports", new TreeSet<>(release.ports()))
                .put("subscriptions", release.subscriptions().stream()
                        .map(one -> new JSONObject().put("label", one.label()).put("key", one.key())).toList());
    }

    private Release release(JSONObject json) {
        return new Release(objects(json, "objects").map(this::object).toList(),
                strings(json, "ports").collect(Collectors.toSet()), objects(json, "subscriptions")
                        .map(one -> new Subscription(one.getString("label"), one.getString("key")))
                        .collect(Collectors.toSet()));
    }

    private JSONObject write(ServerObject object) {
        return new JSONObject().put("kind", object.kind().name()).put("name", object.name())
                .put("properties", object.properties()).put("secret", new TreeSet<>(object.secret()))
                .put("files", object.files().stream().map(file -> directory.relativize(file).toString()).toList());
    }

    private ServerObject object(JSONObject json) {
        return new ServerObject(json.getEnum(Kind.class, "kind"), json.getString("name"),
                texts(json.getJSONObject("properties")), strings(json, "secret").collect(Collectors.toSet()),
                strings(json, "files").map(directory::resolve).toList());
    }

    private static Map<String, String> texts(JSONObject json) {
        Map<String, String> texts = new TreeMap<>();
        json.keySet().forEach(name -> texts.put(name, json.getString(name)));
        return texts;
    }

    private static Stream<JSONObject> objects(JSONObject json, String name) {
        JSONArray array = json.getJSONArray(name);
        return IntStream.range(0, array.length()).mapToObj(array::getJSONObject);
    }

    private static Stream<String> strings(JSONObject json, String name) {
        JSONArray array = json.getJSONArray(name);
        return IntStream.range(0, array.length()).mapToObj(array::getString);
    }
}

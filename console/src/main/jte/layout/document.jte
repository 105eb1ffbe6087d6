<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import gg.jte.Content
@import java.util.List
@param String title
@param String root = ""
@param Content content
<!DOCTYPE html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>${title} · Backstop</title>
  <link rel="icon" href="${root}assets/icon.svg" type="image/svg+xml">
  @for(String sheet : List.of("console", "components", "tables"))
    <link rel="stylesheet" href="${root}assets/${sheet}.css?v=10">
  @endfor
</head>
<body>${content}</body>
</html>

# SPDX-License-Identifier: Apache-2.0
# This workflow has never run: the file has only passed actionlint.
name: Build

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      accept-licence:
        description: I accept the licences of IBM MQ Advanced for Developers and of IBM's resource adapter
        type: boolean
        default: false

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  # The runners' own Maven may be older than the build requires.
  MAVEN_VERSION: 3.10.3

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - run: git config --global core.longpaths true
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -N wrapper:3.3.4:wrapper "-Dmaven=$MAVEN_VERSION"
      - run: ./mvnw -B -ntp verify

  acceptance:
    if: github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    env:
      COMPOSE_FILE: src-it/acceptance/compose.yaml
      MQ_HOST: 127.0.0.1
      MQ_LICENSE: ${{ inputs.accept-licence && 'accept' || '' }}
    steps:
      - if: ${{ !inputs.accept-licence }}
        run: |
          echo "::error::The acceptance suite runs IBM's image. Start the workflow again, and accept its licence."
          exit 1
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -N wrapper:3.3.4:wrapper "-Dmaven=$MAVEN_VERSION"
      - name: Choose a password
        run: |
          password=$(openssl rand -hex 6)
          echo "::add-mask::$password"
          echo "MQ_PASSWORD=$password" >> "$GITHUB_ENV"
      - name: Download IBM's adapter
        run: ./mvnw -B -ntp -Pibm-adapter -pl tools/rar-builder dependency:copy@ibm-rar
      - run: docker compose up --wait
      - run: >-
          ./mvnw -B -ntp -Pacceptance -pl src-it/acceptance -am
          "-Dibm.rar=$PWD/tools/rar-builder/target/rars/wmq.jakarta.jmsra.rar"
      - name: Show the report
        if: ${{ !cancelled() && hashFiles('src-it/acceptance/target/report.txt') != '' }}
        run: sed 's/^/    /' src-it/acceptance/target/report.txt >> "$GITHUB_STEP_SUMMARY"
      - if: ${{ failure() && inputs.accept-licence }}
        run: docker compose logs

  # IBM's adapter behind a port in Payara, with the embedded queue manager
  ibm-adapter:
    if: github.event_name == 'workflow_dispatch' && inputs.accept-licence
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -N wrapper:3.3.4:wrapper "-Dmaven=$MAVEN_VERSION"
      - run: ./mvnw -B -ntp -Pibm-adapter verify

name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # A change has one job per step of the gate, and a scheduled or manual run one per nightly part.
  plan:
    runs-on: ubuntu-24.04
    outputs:
      commands: ${{ steps.plan.outputs.commands }}
    steps:
      - uses: actions/checkout@v4
      - id: plan
        shell: bash
        run: |
          case $GITHUB_EVENT_NAME in
            schedule | workflow_dispatch) script=.ci/nightly ;;
            *) script=.ci/run ;;
          esac
          commands=$("$script" --list | jq -Rnc --arg script "$script" '[inputs | $script + " " + .]')
          echo "commands=$commands" >>"$GITHUB_OUTPUT"

  linux:
    name: ${{ matrix.command }}
    needs: plan
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.plan.outputs.commands) }}
    # OpenJDK's tests come from Debian's archive. Third-party programs run in a network namespace.
    container:
      image: debian:bookworm
      options: --init --cap-add SYS_ADMIN --cap-add NET_ADMIN
    env:
      LANG: C.UTF-8
    steps:
      - run: |
          apt-get update -qq
          apt-get install -y -qq ca-certificates git iproute2 openjdk-17-jdk procps unzip xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The linter compares its exemptions with release 0.1.0.
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: ${{ matrix.command }}

  verify:
    name: mvn verify on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - run: mvn -B -ntp verify

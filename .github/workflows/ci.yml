name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # Together, the shards run every step of `.ci/run all` (test/project/run-script.test.ts).
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        shard: [quick, tools, slow-1/4, slow-2/4, slow-3/4, slow-4/4, suite]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
          cache: npm
      - run: .ci/run ${{ matrix.shard }}

  # The action as its users run it, on this repository's own specs.
  specs:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      security-events: write
      actions: read # for upload-sarif in a private repository
    steps:
      - uses: actions/checkout@v7
        with:
          # The base of a pull request, to say what has changed since.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
          cache: npm
      - run: npm ci
      - uses: ./
        id: specs
        with:
          command: node bin/dscheck.js
          # A pull request from a fork may not write to code scanning.
          upload-sarif: ${{ github.event_name == 'push' || github.event.pull_request.head.repo.full_name == github.repository }}
      - if: ${{ !cancelled() }}
        env:
          VERDICT: ${{ steps.specs.outputs.verdict }}
          STATES: ${{ steps.specs.outputs.states }}
        run: echo "$VERDICT after $STATES distinct states"

name: Check

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        stage: [static, unit, browser, unit-slow, browser-slow]
    runs-on: ubuntu-24.04
    # As root on Debian, .ci/run installs the programs that the tests need.
    container:
      image: node:26-trixie
      options: --init
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory '*'
      - run: bash .ci/run ${{ matrix.stage }}

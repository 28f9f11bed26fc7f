name: weekly

on:
  schedule:
    - cron: '23 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          # 360 minutes is the most that GitHub allows. TEST_SCALE multiplies the timeouts of single tests too.
          - { os: ubuntu-latest, node: 24, scale: 10, minutes: 360 }
          # The oldest version in `engines`.
          - { os: ubuntu-latest, node: '20.19', scale: 1, minutes: 60 }
          - { os: ubuntu-latest, node: 22, scale: 1, minutes: 60 }
          - { os: ubuntu-latest, node: 26, scale: 1, minutes: 60 }
          - { os: macos-latest, node: 24, scale: 1, minutes: 60 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: ${{ matrix.minutes }}
    env:
      TEST_SCALE: ${{ matrix.scale }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.os }}-${{ matrix.node }}
          path: test-results
          if-no-files-found: ignore

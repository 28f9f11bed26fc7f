name: tests

# Runs the same tests as .ci/run, in parallel jobs.
on:
  workflow_call:
    inputs:
      os: { type: string, default: ubuntu-latest }
      scale: { type: number, default: 1 }
      seed: { type: string, default: '', description: 'If this is empty, the tests use their fixed seeds.' }

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm test
          - npm run test:slow -- --shard 1/3
          - npm run test:slow -- --shard 2/3
          - npm run test:slow -- --shard 3/3
    runs-on: ${{ inputs.os }}
    # 360 minutes is the most that GitHub allows.
    timeout-minutes: ${{ inputs.scale > 1 && 360 || 60 }}
    env:
      TEST_SCALE: ${{ inputs.scale }}
      PROPERTY_SEED: ${{ inputs.seed }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - name: Print the seed
        if: inputs.seed != ''
        run: echo "::notice::To repeat this job, run PROPERTY_SEED=$PROPERTY_SEED TEST_SCALE=$TEST_SCALE ${{ matrix.command }}"
      - run: ${{ matrix.command }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ inputs.os }}-${{ inputs.node }}-${{ strategy.job-index }}
          path: test-results
          if-no-files-found: ignore

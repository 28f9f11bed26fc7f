name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    strategy:
      matrix:
        node: ['22', '24', '26']
    uses: ./.github/workflows/tests.yml
    with:
      node: ${{ matrix.node }}
  publish:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - name: Check the tag and take the notes from the changelog
        run: npx tsx scripts/build/releaseNotes.ts "$GITHUB_REF_NAME" > "$RUNNER_TEMP/notes.md"
      - run: npm pack
        env:
          ETCDSCOPE_PUBLISHED: ${{ vars.ETCDSCOPE_PUBLISHED }}
      - run: cd dist && zip -qr ../etcdscope-page.zip .
      - run: gh release create "$GITHUB_REF_NAME" etcdscope-*.tgz etcdscope-page.zip dist/etcdscope.html --verify-tag --notes-file "$RUNNER_TEMP/notes.md"
        env:
          GH_TOKEN: ${{ github.token }}

name: pages

# Called by ci.yml after the tests have passed, for the same commit.
on: workflow_call

permissions:
  contents: read

jobs:
  settings:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      source: ${{ steps.pages.outputs.source }}
    steps:
      - id: pages
        name: Check whether Pages is set up
        env:
          GH_TOKEN: ${{ github.token }}
        # A repository without Pages answers 404. Any other error fails the job.
        run: |
          if ! source=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type 2>&1); then
            case "$source" in
              *"HTTP 404"*) source=none ;;
              *) echo "$source"; exit 1 ;;
            esac
          fi
          echo "source=$source" >> "$GITHUB_OUTPUT"
          if [ "$source" != workflow ]; then
            echo "::notice::The site was not published. To publish it, set Settings > Pages > Source to GitHub Actions."
          fi
  build:
    needs: settings
    if: needs.settings.outputs.source == 'workflow'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm run build:single
        env:
          ETCDSCOPE_PUBLISHED: ${{ vars.ETCDSCOPE_PUBLISHED }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

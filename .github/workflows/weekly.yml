name: weekly

on:
  schedule:
    - cron: '23 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Each run has a new number, and so draws new random cases.
  seeds:
    uses: ./.github/workflows/tests.yml
    with:
      scale: 10
      seed: ${{ github.run_number }}

  macos:
    uses: ./.github/workflows/tests.yml
    with:
      os: macos-latest

  # Real etcd clients against `etcdscope serve` and a tab, and the drills' runbooks against a real etcd.
  clients:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version-file: scripts/clients/go/go.mod
          cache-dependency-path: scripts/clients/go/go.sum
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - name: Check that the runner has Maven, without which the Java client would be left out
        run: mvn --version
      - run: npm ci
      - run: npm run test:clients

  # The README's commands in a fresh clone, in the PowerShell 5.1 that Windows comes with.
  windows:
    runs-on: windows-latest
    timeout-minutes: 20
    defaults:
      run:
        shell: powershell
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - name: npm test asks for WSL before it installs
        run: |
          $output = cmd /c 'npm test 2>&1' | Out-String
          if ($output -notmatch 'need WSL' -or (Test-Path node_modules)) { throw $output }
          exit 0
      - name: npm start installs, builds and serves the page
        run: |
          $server = Start-Process npm.cmd start -NoNewWindow -PassThru -RedirectStandardOutput start.log
          try {
            do {
              if ($server.HasExited) { throw 'npm start has ended' }
              Start-Sleep 2
              $address = Get-Content start.log | Where-Object { $_ -match '^http://' } | Select-Object -First 1
            } until ($address)
            $page = Invoke-WebRequest $address -UseBasicParsing
            if ($page.Content -notmatch 'type="module"[^>]* src="\./(assets/[^"]+)"') { throw $page.Content }
            $script = Invoke-WebRequest ($address + $Matches[1]) -UseBasicParsing
            if ($script.Headers['Content-Type'] -notmatch 'javascript') { throw 'the script has a wrong type' }
          } finally {
            if (-not $server.HasExited) { taskkill /PID $server.Id /T /F }
          }

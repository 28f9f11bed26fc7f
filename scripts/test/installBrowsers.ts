/** Installs the Debian packages that `npm run test:browsers` needs, if any is missing. */
import { aptGet, thisMachine } from './findChromium.ts';

const PACKAGE_OF_PROGRAM = { 'firefox-esr': 'firefox-esr', WebKitWebDriver: 'webkit2gtk-driver', Xvfb: 'xvfb', ps: 'procps' };

const machine = thisMachine();

function missingPackages(): string[] {
  return Object.entries(PACKAGE_OF_PROGRAM).flatMap(([program, name]) => (machine.run('which', [program], false) ? [] : [name]));
}

if (missingPackages().length > 0) {
  const apt = aptGet(machine, missingPackages().join(', '));
  apt?.('update');
  apt?.('install', '-y', '--no-install-recommends', ...missingPackages());
}
if (missingPackages().length > 0) {
  console.error(
    `These tests need Debian (such as the container node:26-bookworm), and:\n\n    sudo apt-get install ${missingPackages().join(' ')}\n`,
  );
  process.exitCode = 1;
}

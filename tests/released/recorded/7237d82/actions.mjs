// Prints the actions of a run file, one a line, without their times: a served cluster follows the wall clock.
import { readFileSync } from 'node:fs';

for (const { at, ...action } of JSON.parse(readFileSync(process.argv[2], 'utf8')).journal) console.log(JSON.stringify(action));

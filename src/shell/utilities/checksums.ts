/** `sha1sum` and `sha256sum`. just-bash's need `crypto.subtle`, which a page on plain http does not have. */
import type { ExecResult } from 'just-bash/browser';
import { type Bytes, hexEncode } from '../../base/index.ts';
import { toText } from '../system/binaryText.ts';
import { readBytes } from '../system/fileSystem.ts';
import { parseOptions } from './options.ts';
import type { Tool } from './utilityInterface.ts';

/** The checksum of a file in hex; undefined if there is no such file. */
type ChecksumOf = (path: string) => Promise<string | undefined>;

export function checksumTool(name: string, hash: (bytes: Bytes) => Bytes): Tool {
  return async (args, { stdin, fs, folder }) => {
    const parsed = parseOptions(name, 'b,binary t,text c,check quiet status help', args);
    if (!parsed.ok) return parsed.error;
    const has = (option: string) => parsed.value.options.some(([given]) => given === option);
    const result: ExecResult = { stdout: '', stderr: '', exitCode: 0, stdoutKind: 'text' };
    if (has('help')) return { ...result, stdout: `Usage: ${name} [-b | -t] [-c [--quiet | --status]] [FILE]...\n` };
    const reportError = (text: string): void => {
      result.stderr += `${name}: ${text}\n`;
      result.exitCode = 1;
    };
    const read = async (path: string): Promise<Bytes | undefined> => {
      const data = path === '-' ? stdin() : await readBytes(fs, folder, path);
      if (data === undefined) reportError(`${path}: No such file or directory`);
      return data;
    };
    const checksumOf: ChecksumOf = (path) => read(path).then((data) => (data === undefined ? undefined : hexEncode(hash(data))));

    const { operands } = parsed.value;
    for (const path of operands.length === 0 ? ['-'] : operands) {
      if (!has('c')) {
        const checksum = await checksumOf(path);
        if (checksum !== undefined) result.stdout += `${checksum} ${has('b') ? '*' : ' '}${path}\n`;
        continue;
      }
      const list = await read(path);
      if (list === undefined) continue;
      const verdicts = await verify(toText(list), hash('').length, checksumOf);
      const mismatches = verdicts.filter(({ verdict }) => verdict === 'FAILED').length;
      if (verdicts.length === 0) reportError(`${path}: no properly formatted checksum lines found`);
      if (mismatches > 0) result.exitCode = 1;
      if (has('status')) continue;
      for (const { file, verdict } of verdicts) if (verdict !== 'OK' || !has('quiet')) result.stdout += `${file}: ${verdict}\n`;
      if (mismatches > 0) reportError(`WARNING: ${mismatches} computed checksum${mismatches === 1 ? '' : 's'} did NOT match`);
    }
    return result;
  };
}

/** Checks each `CHECKSUM  FILE` line of a list. @param size of a checksum, in bytes */
async function verify(list: string, size: number, checksumOf: ChecksumOf) {
  const verdicts: { readonly file: string; readonly verdict: 'OK' | 'FAILED' | 'FAILED open or read' }[] = [];
  for (const [, expected = '', file = ''] of list.matchAll(new RegExp(`^([\\da-f]{${2 * size}})[ \\t][ *]?(.+)$`, 'gim'))) {
    const actual = await checksumOf(file);
    verdicts.push({
      file,
      verdict: actual === undefined ? 'FAILED open or read' : actual === expected.toLowerCase() ? 'OK' : 'FAILED',
    });
  }
  return verdicts;
}

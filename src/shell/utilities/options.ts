/** Parses command-line options as getopt_long does, and lists the options that each of our own utilities supports. */
import type { ExecResult } from 'just-bash/browser';
import { fail, ok, type Result } from '../../base/index.ts';
import { failed } from '../system/commandResult.ts';

export interface ParsedOptions {
  /** In the order given, each under the first name that the specification has for it. */
  readonly options: readonly (readonly [name: string, value: string])[];
  readonly operands: readonly string[];
}

/**
 * @param specification options separated by spaces, each with its aliases: `q,quiet n,lines=`. A trailing `=` takes a value. A
 * leading `+` ends the options at the first operand.
 */
export function parseOptions(command: string, specification: string, args: readonly string[]): Result<ParsedOptions, ExecResult> {
  const known = specification
    .split(' ')
    .map((entry) => ({ names: entry.replace(/=$/, '').split(','), hasValue: /=$/.test(entry) }));
  const options: [string, string][] = [];
  const operands: string[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') operands.push(...rest.splice(0));
    else if (!/^-./.test(arg)) operands.push(arg, ...(specification.startsWith('+') ? rest.splice(0) : []));
    else {
      const [, dashes = '', name = '', attached = ''] = /^(--)([^=]+)(.*)$/s.exec(arg) ?? /^(-)(.)(.*)$/s.exec(arg) ?? [];
      const option = known.find(({ names }) => names.includes(name));
      const isLong = dashes === '--';
      if (option === undefined || isLong === (name.length === 1) || (isLong && attached !== '' && !option.hasValue))
        return fail(unsupported(command, isLong ? arg : dashes + name));
      const attachedValue = isLong ? attached.slice(1) : attached;
      const takeValue = () => (attached === '' ? rest.shift() : attachedValue);
      const value = option.hasValue ? takeValue() : '';
      if (value === undefined) return fail(failed(`${command}: option '${dashes}${name}' requires an argument`, 2));
      if (!option.hasValue && attached !== '') rest.unshift(`-${attached}`);
      options.push([option.names[0] ?? name, value]);
    }
  }
  return ok({ options, operands });
}

/** @param feature an option, or something else that the real utility has */
export function unsupported(command: string, feature: string): ExecResult {
  return failed(`${command}: ${feature} is not supported in this shell`, 2);
}

/**
 * For the utilities that would otherwise skip an option they do not know. An option that changes nothing here counts as supported.
 */
const SUPPORTED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    basename: 'a,multiple s,suffix=',
    bc: 'l,mathlib q,quiet',
    bg: '',
    chgrp: 'R,recursive h',
    chown: 'R,recursive h',
    clear: 'x',
    cmp: 's,silent,quiet',
    dirname: '',
    disown: 'a h r',
    fallocate: 'l,length=',
    fg: '',
    flock: '+ x,e,exclusive n,nb,nonblock u,unlock w,wait,timeout= E,conflict-exit-code= o,close',
    history: 'c',
    hostname: 'I i f s',
    id: 'u',
    jobs: 'p',
    less: 'R r S F X',
    mktemp: 'd',
    more: '',
    nproc: 'all',
    printenv: '',
    shuf: 'n,head-count= i,input-range= e,echo r,repeat',
    touch: 'a c,no-create m f d,date= r,reference= t=',
    trap: '+ p',
    truncate: 's,size=',
    uname: 'a s n r v m p i o',
    uuidgen: 'r,random',
    whoami: '',
    yes: '',
  }),
);

/** @returns the error for the first option that the utility does not support */
export function checkOptions(command: string, args: readonly string[]): ExecResult | undefined {
  const specification = SUPPORTED.get(command);
  const parsed = specification === undefined ? undefined : parseOptions(command, specification, args);
  return parsed?.ok === false ? parsed.error : undefined;
}

/** The builtins of just-bash that skip an unknown option, with the options that they implement. */
const BUILTINS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cd: '+ L P',
    command: '+ p v V',
    local: '+ a A i l n r u x',
    mapfile: '+ t d= n= O= s=',
    pwd: '+ L P',
    read: '+ r s e a= d= i= n= N= p= t= u=',
    readarray: '+ t d= n= O= s=',
    readonly: '+ a A p',
    type: '+ a f p P t',
  }),
);

/** @returns the error for the first option that the builtin does not support */
export function checkBuiltinOptions(builtin: string, args: readonly string[]): ExecResult | undefined {
  const specification = BUILTINS.get(builtin);
  const parsed = specification === undefined ? undefined : parseOptions(`bash: ${builtin}`, specification, args);
  return parsed?.ok === false ? parsed.error : undefined;
}

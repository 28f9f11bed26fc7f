/** Assembles a served cluster: member ports, the control port, the keep file and the recording of the run. */
import { memberName } from '../../base/index.ts';
import type { ServerOptions as MemberOptions, StateSnapshot } from '../../engine/server/index.ts';
import { configuredOrdinals, controlContextOf } from '../../runs/index.ts';
import { exitErrorOf, type InlineRun, leaderInline, MAX_MEMBERS, SECOND, toServerLine } from '../../sim/index.ts';
import { UsageError } from '../shared/parseArguments.ts';
import { readRun } from '../shared/readRunFile.ts';
import { parseControlLine } from './controlLines.ts';
import { type ControlResponse, openControl } from './controlPort.ts';
import { encodeRun, exceedsRunFile } from './encodeRunFile.ts';
import { acquireFileLock } from './fileLock.ts';
import { createServedRun, replayRun, type ServedRunOptions } from './initialRun.ts';
import { readKeepFile } from './keepReader.ts';
import { createKeepWriter, createRunPersister, type KeepWriter } from './keepWriter.ts';
import { endpointAt, openPorts, portsFrom } from './memberPortManager.ts';
import { checkWritable, FileError, followLinks, isRegularOrMissing, messageOf } from './outputFiles.ts';
import { type RealTimeCluster, startCluster } from './realTimeCluster.ts';
import { createRecorder, type Recorder } from './runRecorder.ts';

export interface ClusterServerOptions {
  readonly members: number;
  /** Of the first member; 0: any. */
  readonly port: number;
  /** Fails if that port is taken; omitted: another one is used. */
  readonly isPortRequired?: boolean;
  readonly settings?: ServedRunOptions['settings'];
  readonly seed: number;
  /** Server flags of all members; omitted: etcd's defaults. */
  readonly options?: MemberOptions;
  /** File in which committed writes survive the process. */
  readonly keep?: string | undefined;
  /** A run file to start from; it sets the number of members and the seed. */
  readonly run?: string | undefined;
  /** Receives warnings about the keep file; omitted: they go to standard error. */
  readonly warn?: (message: string) => void;
}

export interface Server {
  /** `host:port` of each initial member. */
  readonly endpoints: readonly string[];
  /** The URL of the control port, including its secret key. */
  readonly control: string;
  /** Carries out one control line. */
  execute(line: string): Promise<ControlResponse>;
  /**
   * The run so far as a run file, or the reason why there is none.
   * @param warn called if the run had to be shortened
   */
  save(warn?: (message: string) => void): Buffer | string;
  /** Resolves with the error if the keep file cannot be written. The cluster has then stopped, and acknowledges nothing more. */
  readonly failure: Promise<unknown>;
  close(): Promise<void>;
}

/** The cluster between two resets. */
interface Instance {
  readonly cluster: RealTimeCluster;
  readonly recorder: Recorder;
  readonly keepWriter: KeepWriter | undefined;
}

/** Throws {@link UsageError} if a file is invalid, cannot be written, or is locked by another process. */
export async function startServer(options: ClusterServerOptions): Promise<Server> {
  const release = options.keep === undefined ? () => undefined : lockKeepFile(options.keep);
  try {
    const server = await openServer(options);
    return {
      ...server,
      async close() {
        await server.close().finally(release);
      },
    };
  } catch (error) {
    release();
    throw error;
  }
}

/** @returns releases the lock */
function lockKeepFile(path: string): () => void {
  checkWritable(path);
  if (!isRegularOrMissing(path)) throw new FileError(`${path} is not a regular file`);
  return acquireFileLock(followLinks(path));
}

async function openServer(options: ClusterServerOptions): Promise<Server> {
  const { members: requestedMembers, port, seed: firstSeed, options: memberOptions = {}, keep, run: path } = options;
  const print = (message: string) => void process.stderr.write(`${message}\n`);
  const restoredState = keep === undefined ? undefined : readKeepFile(keep, options.warn ?? print);
  if (restoredState !== undefined && path !== undefined)
    throw new UsageError(`${keep} already holds a store: --run needs a new --keep file`);
  const savedRun = path === undefined ? undefined : readRun(path, 'serve');
  const members = savedRun?.scenario.members ?? requestedMembers;
  const ports = await openPorts(portsFrom(port, members), members, MAX_MEMBERS, print);
  if (options.isPortRequired === true && port !== 0 && ports.numbers[0] !== port) {
    await ports.close();
    throw new UsageError(`cannot listen at port ${port}: it is taken or reserved; --port N falls back to a free one`);
  }
  const endpoints = ports.numbers.map(endpointAt);
  let seed = savedRun?.scenario.seed ?? firstSeed;
  const createRun = (snapshot?: StateSnapshot) =>
    createServedRun({ members, seed, clientPorts: ports.numbers, options: memberOptions, settings: options.settings, snapshot });
  let fail: (error: unknown) => void;
  const failure = new Promise<unknown>((resolve) => {
    fail = resolve;
  });
  let instance: Instance;
  try {
    instance = begin(savedRun === undefined ? createRun(restoredState) : replayRun(savedRun, ports.numbers), restoredState);
  } catch (error) {
    await ports.close();
    throw error;
  }
  await ports.settled();

  function begin(run: InlineRun, restored?: StateSnapshot): Instance {
    const lastCall = run.kernel.journal.reduce((last, { action }) => Math.max(last, action.type === 'call' ? action.call : 0), 0);
    const recorder = createRecorder(run, restored !== undefined && exceedsRunFile(restored) ? restored : undefined);
    const keepWriter = keep === undefined ? undefined : createKeepWriter(keep, options.warn ?? print);
    const persist = keepWriter && createRunPersister(run, keepWriter);
    persist?.();
    const cluster = startCluster(run, {
      ordinalOf: (endpoint) => endpoints.indexOf(endpoint) + 1,
      ordinalOfMember: ({ id }) => run.kernel.places.get(id) ?? 0,
      firstCall: lastCall + 1,
      onReleased({ actions }) {
        recorder.record(actions);
        try {
          persist?.();
          return true;
        } catch (error) {
          fail(error);
          return false;
        }
      },
    });
    ports.serve(cluster);
    return { cluster, recorder, keepWriter };
  }

  function end({ cluster, keepWriter }: Instance): void {
    cluster.stop();
    keepWriter?.close();
  }

  async function executeLine(line: string): Promise<ControlResponse> {
    const command = parseControlLine(line, controlContextOf(instance.cluster.run));
    if (!command.ok) return { ok: false, error: command.error };
    const { value } = command;
    switch (value.type) {
      case 'act':
        instance.cluster.act(value.actions);
        break;
      case 'time':
        instance.cluster.setPace(value.pace);
        break;
      case 'reset': {
        const pace = instance.cluster.pace();
        seed = value.seed ?? seed;
        try {
          end(instance);
          instance = begin(createRun());
        } catch (error) {
          fail(error);
          return { ok: false, error: messageOf(error) };
        }
        instance.cluster.setPace(pace);
        break;
      }
      case 'status':
        return { ...okResponse(), ...statusOf(instance, endpoints) };
    }
    await ports.settled();
    return okResponse();
  }

  function okResponse(): ControlResponse & { readonly ok: true } {
    return { ok: true, at: instance.cluster.run.kernel.now / SECOND };
  }

  function save(warn: (message: string) => void = () => undefined): Buffer | string {
    return encodeRun(instance.recorder, warn);
  }

  const control = await openControl(executeLine, save);
  return {
    endpoints: endpoints.slice(0, members),
    control: control.url,
    execute: executeLine,
    save,
    failure,
    async close() {
      try {
        end(instance);
      } finally {
        await Promise.all([control.close(), ports.close()]);
      }
    },
  };
}

function statusOf({ cluster, recorder }: Instance, endpoints: readonly string[]) {
  const { run } = cluster;
  const leader = leaderInline(run);
  const places = configuredOrdinals(run.kernel);
  // The kernel also has slots for ordinals that an action only mentioned.
  const current = run.kernel.members.filter(({ ordinal }) => places.includes(ordinal));
  const members = current.map(({ ordinal, isUp, isPaused, lastStop }) => ({
    name: memberName(ordinal),
    endpoint: endpoints[ordinal - 1],
    state: !isUp ? 'stopped' : isPaused ? 'paused' : 'running',
    term: run.hosts.get(ordinal)?.member.raft.term,
    error: isUp ? undefined : exitErrorOf(lastStop?.lines.map(({ line }) => toServerLine(line)) ?? []),
  }));
  return {
    seed: run.kernel.scenario.seed,
    pace: cluster.pace(),
    leader: leader === 0 ? null : memberName(leader),
    members,
    repeatableFrom: recorder.startTime() / SECOND,
  };
}

/** Single-threaded benchmarks of the Raft engine, with assertions on (`npm run bench -- raft`). */
import { toId64 } from '../../../base/index.ts';
import { etcdRules, quorumIndex, takeLogLines, tick } from '../../../engine/raft/index.ts';
import type { BenchFigure } from '../figure.ts';
import { compactLogs, createCluster, leaderOf, proposeAndApply, settle } from './raftCluster.ts';
import { createPeerCluster, findPeer, type MeasuredCluster } from './raftPeer.ts';
import { type Contender, load, logProgress, measureInterleaved, median, printFigures, timed } from './timing.ts';

const DATA = 'x'.repeat(100);
const ROUNDS = 7;
const BATCHES = [1, 64] as const;
const CATCH_UP = 100_000;
/** About 0.2 s of work. Slices of a few milliseconds measure the JIT's progress instead: 37 or 57 million a second, at random. */
const INDEXES_PER_SLICE = 60_000_000;

function main(): void {
  const peer = findPeer();
  logProgress(`load ${load()}; the npm port ${peer === undefined ? 'is not installed' : 'is measured too'}`);
  const figures: BenchFigure[] = [];
  // One cluster size at a time: code optimized for a single size, as in a real process, is a quarter faster.
  for (const count of [3, 5]) {
    const own = ownCluster(count);
    const others = peer === undefined || count !== 3 ? undefined : createPeerCluster(peer, count);
    for (const batch of BATCHES) {
      const contenders = [contender(`raft/members=${count}/batch=${batch}`, own, batch)];
      if (others !== undefined) contenders.push(contender(`raft-peer/members=${count}/batch=${batch}`, others, batch));
      figures.push(...measureInterleaved(contenders, ROUNDS));
    }
  }
  figures.push(...quorums(), catchUp());
  printFigures(figures);
}

function ownCluster(count: number): MeasuredCluster {
  const cluster = createCluster(count);
  return {
    applied: cluster.applied,
    proposeAndApply: (entries, data) => proposeAndApply(cluster, entries, data),
    compactLogs: () => {
      compactLogs(cluster);
      for (const raft of cluster.members) takeLogLines(raft);
    },
  };
}

/** A slice takes one or two seconds. One operation is an entry that every member has applied. */
function contender(id: string, cluster: MeasuredCluster, batch: number): Contender {
  const entries = 192_000;
  return {
    id,
    slice: (start) => {
      const before = [...cluster.applied];
      start();
      for (let done = 0; done < entries; done += batch) {
        cluster.proposeAndApply(batch, DATA);
        if (done % 3_840 === 0) cluster.compactLogs();
      }
      if (cluster.applied.some((count, i) => count - (before[i] ?? 0) !== entries))
        throw new Error(`${id} has not applied everything`);
      return entries;
    },
  };
}

/** Computing the quorum index from unsorted match indexes. */
function quorums(): BenchFigure[] {
  const sizes = [5, 1_000];
  return measureInterleaved(
    sizes.map((voters) => {
      // Widely spread indexes, from a fixed seed.
      let random = 1;
      const indexes = Array.from({ length: voters }, () => {
        random = (Math.imul(random, 1_103_515_245) + 12_345) >>> 0;
        return random % 1_000_000;
      });
      const acks = [...indexes];
      const expected = [...indexes].sort((a, b) => a - b)[voters - Math.floor(voters / 2) - 1];
      return {
        id: `raft/quorum-index/voters=${voters}`,
        slice: (start) => {
          const count = INDEXES_PER_SLICE / voters;
          start();
          for (let i = 0; i < count; i++) {
            for (let voter = 0; voter < voters; voter++) acks[voter] = indexes[voter] as number; // voter < length
            if (quorumIndex(etcdRules, acks, voters) !== expected) throw new Error('wrong quorum index');
          }
          return count;
        },
      };
    }),
    ROUNDS,
  );
}

/** Time from the first heartbeat that reaches a follower {@link CATCH_UP} entries behind until it has applied the last one. */
function catchUp(): BenchFigure {
  const times: number[] = [];
  for (let run = 0; run < 5; run++) {
    const cluster = createCluster(3);
    const follower = cluster.members[2];
    cluster.unreachable.add(toId64(3));
    for (let done = 0; done < CATCH_UP; done += 100) proposeAndApply(cluster, 100, DATA);
    cluster.unreachable.clear();
    const { ms } = timed(() => {
      tick(leaderOf(cluster)); // the heartbeat response makes the leader probe for the match index
      settle(cluster);
    });
    const { committed } = leaderOf(cluster).log;
    if (follower?.log.applied !== committed || committed < CATCH_UP) throw new Error('the follower has not caught up');
    times.push(ms);
  }
  logProgress(`raft/members=3/catch-up=${CATCH_UP}: ${times.map((ms) => ms.toFixed(0)).join(', ')} ms, load ${load()}`);
  return { id: `raft/members=3/catch-up=${CATCH_UP}`, value: median(times), unit: 'ms' };
}

main();

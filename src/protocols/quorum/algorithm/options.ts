/** What a scenario can choose: the sizes of the quorums, the repairs, and who is a stand-in. */
import type { OptionsOf, ProcessId, ProcessInput, RuleChanges } from '../../toolkit.ts';
import { CLIENT_OPTIONS, defineOptions, MS } from '../../toolkit.ts';

const QUORUM_SIZE = { kind: 'integer', fallback: 2, min: 1, max: 16, dial: { from: 1, to: 5, step: 1 } } as const;

export const options = defineOptions({
  R: {
    ...QUORUM_SIZE,
    title: 'Read quorum R',
    hint: 'How many of the N replicas must answer a read.',
    ceiling: {
      of: (processes) => processes.filter((id) => !isStandIn(id)).length,
      because: 'a quorum cannot be larger than the number of replicas',
    },
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  W: {
    ...QUORUM_SIZE,
    title: 'Write quorum W',
    hint: 'How many of the N replicas must store a write.',
    ceiling: {
      of: (processes) => processes.filter((id) => !isStandIn(id)).length,
      because: 'a quorum cannot be larger than the number of replicas',
    },
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  singleWriter: {
    title: 'Single writer',
    hint: 'Only one client writes each key, so it counts the versions itself. Otherwise a write first reads the version from R replicas.',
    fallback: false,
  },
  writeBack: {
    title: 'Write back (ABD)',
    hint: 'A read returns a value only when W replicas have it. If fewer do, it writes the value back first.',
    fallback: false,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  readRepair: {
    title: 'Read repair',
    hint: 'After a read has returned, the client sends its result to each replica that answered with an older value. This is the background kind. Cassandra’s read repair blocks, like the write-back.',
    fallback: false,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  sloppy: {
    title: 'Sloppy quorum',
    hint: 'After a timeout, stand-ins count in place of silent replicas. Their names begin with F: "processes=S1,S2,S3,F1,F2".',
    fallback: false,
  },
  handoffEvery: {
    title: 'Hinted handoff interval',
    hint: 'How often a stand-in tries to hand a write to the replica that it was meant for.',
    fallback: 300 * MS,
    needs: { option: 'sloppy', values: [true] },
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isStandIn),
  },
  antiEntropy: {
    title: 'Anti-entropy',
    hint: 'Replicas compare their Merkle trees in the background, and exchange the keys that differ.',
    fallback: false,
  },
  compareEvery: {
    title: 'Anti-entropy interval',
    hint: 'How often a replica compares its Merkle tree with that of the next replica in turn.',
    fallback: 300 * MS,
    needs: { option: 'antiEntropy', values: [true] },
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isStandIn(id)),
  },
  ...CLIENT_OPTIONS,
});

export const LAST_ARRIVAL = 'tag != myTag';

/** Whether the higher tag is known to mean the newer write. Changed rules may order writes in another way, and safely. */
export function ordersByTag(rules: RuleChanges): boolean {
  const { replaces = LAST_ARRIVAL } = rules;
  return (
    replaces === LAST_ARRIVAL && !('next-version' in rules || 'prefers-answer' in rules || 'keeps-versions' in rules)
  );
}

export type QuorumInput = ProcessInput<OptionsOf<typeof options>>;
/** What each process keeps of its input. */
export type Settings = Pick<QuorumInput, 'options' | 'rules'>;

/** A stand-in (Riak calls it a fallback) is told by its name: `F1`. */
export function isStandIn(process: ProcessId): boolean {
  return process.startsWith('F');
}

/** The N processes that hold every key. */
export function replicasOf(processes: readonly ProcessId[]): readonly ProcessId[] {
  return processes.filter((process) => !isStandIn(process));
}

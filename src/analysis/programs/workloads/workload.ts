/** A workload: what clients ask of the nodes, and how the answers are judged. Every function is deterministic. */
import type { StableLatencies } from '../../../core/check/stable-latencies.ts';
import type { Json } from '../../../core/model/scenario.ts';

export const WORKLOAD_NAMES = [
  'echo',
  'unique-ids',
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'lin-kv',
  'kafka',
  'txn-rw-register',
  'txn-list-append',
] as const;
export type WorkloadName = (typeof WORKLOAD_NAMES)[number];

export const TOPOLOGY_NAMES = ['grid', 'line', 'tree', 'tree2', 'tree3', 'tree4', 'total'] as const;
export type TopologyName = (typeof TOPOLOGY_NAMES)[number];

/** The settings of a test that workloads read. */
export interface WorkloadSettings {
  readonly workload: WorkloadName;
  readonly nodeCount: number;
  /** The number of clients. Client i talks to node i mod `nodeCount`. */
  readonly concurrency: number;
  /** Operations a second, over all clients. */
  readonly rate: number;
  readonly topology: TopologyName;
  /** The share of operations that must succeed, from 0 to 1 (`total`). */
  readonly availability?: number | null | undefined;
  readonly consistencyModels: readonly string[];
  readonly keyCount?: number | null | undefined;
  readonly maxTxnLength?: number | null | undefined;
  readonly maxWritesPerKey?: number | null | undefined;
}

/** The body of a message. The caller adds `msg_id` and `in_reply_to`. */
export type Body = { readonly [field: string]: Json };

/** The next number in [0, 1) of a seeded sequence. */
export type Random = () => number;

/** An operation before it runs: its name and its argument. */
export type Task = { readonly f: string; readonly value: Json };

/** What a client keeps between operations: Kafka's next offsets. It starts as `{}`. */
export type Memory = { readonly [key: string]: number };

/** A client's next move in an operation. Only Kafka's operations take more or fewer than one request. */
export type Move =
  | { readonly kind: 'request'; readonly body: Body }
  | {
      readonly kind: 'done';
      readonly status: 'ok' | 'fail' | 'unknown';
      /** The answer's field if the status is `ok` and there is one, otherwise null. */
      readonly result: Json;
      readonly memory: Memory;
      readonly error?: string;
    }
  /** The last answer breaks the protocol. `why` is a clause: `"messages" must be a list, but it is 5`. */
  | { readonly kind: 'malformed'; readonly why: string };

/** An operation in the history, which is sorted by `invoke`. */
export interface TestOperation extends Task {
  readonly client: string;
  readonly node: string;
  readonly status: 'ok' | 'fail' | 'unknown';
  readonly result: Json;
  /** Positions in the order of events, such as event ids. They never tie, although times do. */
  readonly invoke: number;
  /** null if the operation never ended. */
  readonly return: number | null;
  /** In µs. */
  readonly invokeAt: number;
  readonly returnAt: number | null;
  /** It came from `finalTask`. */
  readonly final: boolean;
  /** Why it did not succeed: `timeout`, or `error 11: not ready`. */
  readonly error?: string | undefined;
}

/** The verdict of one check, or of all. */
export interface Finding {
  readonly verdict: 'holds' | 'violated' | 'undecided';
  readonly message: string;
  /** The few operations that show a violation, as indices into the history. The unexplained one is last. */
  readonly operations: readonly number[];
  /** For a set: the element that `operations` show to be lost. */
  readonly lost?: Json;
  /** For logs: the key of the one that `operations` show to be wrong. */
  readonly log?: string | undefined;
}

export interface Judgement extends Finding {
  readonly checks: readonly (Finding & { readonly name: 'workload' | 'successes' | 'availability' })[];
  readonly counts: { readonly all: number; readonly ok: number; readonly fail: number; readonly unknown: number };
  /** The share of operations that succeeded. */
  readonly availability: number;
  readonly messagesPerOperation: number;
  /** For sets with a stable element, in ms. */
  readonly stableLatencies?: StableLatencies;
  readonly notes: readonly string[];
}

export type WorkloadFinding = Finding & Partial<Pick<Judgement, 'stableLatencies' | 'notes'>>;

export interface Workload {
  /** How long a client waits for an answer, given the mean latency, both in µs. Default: 5 s. */
  timeout?(latency: number): number;
  /** The same for final tasks that ask for much. It applies in a hard run, and their 10 s stand still meanwhile. */
  readonly finalTimeout?: number;
  /** A request that each node gets once, after `init` and before the load. It is not an operation. */
  setup?(settings: WorkloadSettings): Body;
  /**
   * Returns a generator that gives the next task for a client, by its index. It has state, so call it once for each
   * operation, in the order of time.
   */
  load(settings: WorkloadSettings, random: Random): (client: number) => Task;
  /** `answers` has the bodies received in this operation so far, errors included. A timeout is `TIMEOUT`. */
  move(task: Task, answers: readonly Body[], memory: Memory): Move;
  /**
   * A client's next task after faults have ended and 10 s have passed; undefined when it is finished. `previous` is
   * its last final task, and `started` all tasks of the load. The task starts after `delay` µs, but none after 10 s.
   */
  finalTask?(
    previous: Pick<TestOperation, 'f' | 'value' | 'status' | 'result'> | undefined,
    started: readonly Task[],
  ): { readonly task: Task; readonly delay: number } | undefined;
  check(history: readonly TestOperation[], settings: WorkloadSettings): WorkloadFinding;
  /** For a workload with final tasks: the part of `check` that does not need them. */
  checkBeginning?(history: readonly TestOperation[]): WorkloadFinding;
}

export const TIMEOUT: Body = { type: 'error', code: 0, text: 'timeout' };

/** Claims in code under `verify`: they see no time, and report what they read. */
import { present } from '../../core/base/assert.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Operation, TraceEvent } from '../../core/model/trace/trace-event.ts';
import { NotVerifiable, type ProcessView, type ReadSet } from '../../core/sim/protocol/any-order.ts';
import type { LiveWorld, StateClaim } from '../../core/sim/protocol/claims.ts';
import { type ClaimKind, type ClaimResult, type Fields, READS, type WorldData } from '../shared/calls.ts';
import { TAG } from '../shared/tags.ts';
import { RUN_PARTS } from './check-claim.ts';
import { violationMessage } from './errors.ts';
import { isVersion, type StateAccess, statesIn, type VisibleState } from './state-access.ts';
import { namesTestedBy } from './step-test.ts';

/** What a claim can read about earlier events: their order, but no timestamps. */
interface Past {
  readonly steps: readonly Fields[];
  /** By index in the workload, in order of invocation. */
  readonly operations: ReadonlyMap<number, Fields>;
  readonly sent: number;
}

const NO_PAST: Past = { steps: [], operations: new Map(), sent: 0 };

const NOTHING_READ: ReadSet = { steps: [], operations: false, sent: false, inFlight: false };

/** Checks the named claims in one state of the search. Errors count, and so does the verdict `sought`. */
export function stateClaim(
  kind: ClaimKind,
  names: readonly string[],
  access: StateAccess,
  sought?: 'violated' | 'holds',
): StateClaim<Past> {
  let reads = NOTHING_READ;
  const learn = (more: ReadSet) => {
    reads = union(reads, more);
  };
  return {
    readings: () => reads,
    learn,
    start: NO_PAST,
    remember: pastAfter,
    see: (snapshot, isUp) => {
      const live = isUp ? access.liveState(snapshot) : undefined;
      const fields = fieldsOf(live ?? access.crashedState(snapshot), access);
      return { status: [live !== undefined, fields && [...fields.keys()]], fields: fields ?? new Map() };
    },
    judge: (past, world, inFlight) => {
      const fields: (readonly [ProcessId, string])[] = [];
      const data = () => worldData(past, world, inFlight, access, reads);
      for (const name of names) {
        const result = access.sandbox.checkClaim(() => ({ kind, claim: name, ...data() }));
        const isViolated = result.verdict === sought;
        // A violated claim may print whole steps, timestamps included. The simulator confirms every violation anyway.
        if ((result.reads & READS.now) !== 0 && !isViolated)
          throw new NotVerifiable(`The claim "${name}" reads the time, and here time is left aside`);
        learn(readSetOf(result));
        fields.push(...(result.listed?.fields ?? []));
        if (!isViolated && result.verdict !== 'error') continue;
        const message =
          result.verdict === 'holds' ? name : violationMessage(result, world, kind === 'sometimes' ? name : undefined);
        return { message, fields: result.listed && fields };
      }
      return { message: undefined, fields };
    },
  };
}

function readSetOf({ reads, listed }: ClaimResult): ReadSet {
  const names = (listed?.stepTests ?? []).map((source) => (source === null ? undefined : namesTestedBy(source)));
  return {
    steps: names.every((some) => some !== undefined) ? names.flat() : 'all',
    operations: (reads & READS.operations) !== 0,
    sent: (reads & READS.sent) !== 0,
    inFlight: (reads & READS.inFlight) !== 0,
  };
}

/** Returns `before` itself if `more` has nothing new. */
function union(before: ReadSet, more: ReadSet): ReadSet {
  const after: ReadSet = {
    steps: before.steps === 'all' || more.steps === 'all' ? 'all' : [...new Set([...before.steps, ...more.steps])],
    operations: before.operations || more.operations,
    sent: before.sent || more.sent,
    inFlight: before.inFlight || more.inFlight,
  };
  return JSON.stringify(after) === JSON.stringify(before) ? before : after;
}

function pastAfter(past: Past, world: LiveWorld, event: TraceEvent): Past {
  switch (event.kind) {
    case 'step':
      return {
        ...past,
        steps: [...past.steps, { ...event.detail, name: event.name, process: present(event.process, 'process') }],
      };
    case 'send':
      return { ...past, sent: past.sent + 1 };
    case 'invoke':
      return withOperation(past, event.operation, { ...world.asked(event.operation), result: null, status: 'unknown' });
    case 'respond':
      return withOperation(past, event.operation, world.answered(event.operation) ?? {});
    default:
      return past;
  }
}

function withOperation(past: Past, index: number, update: Partial<Operation>): Past {
  const operation = { ...past.operations.get(index), ...(update as Fields) };
  return { ...past, operations: new Map(past.operations).set(index, operation) };
}

function fieldsOf(state: VisibleState | undefined, { sandbox }: StateAccess): ProcessView['fields'] | undefined {
  const visible = isVersion(state) ? sandbox.encodeState(state) : state;
  if (visible === undefined) return undefined;
  if (typeof visible !== 'string') return new Map(Object.entries(visible).filter(([, value]) => value !== undefined));
  return new Map(
    Object.entries(JSON.parse(visible)).map(([field, value]) => {
      const text = JSON.stringify(value);
      // A reference may lead into another field, so only the whole state says what it means.
      return [field, text.includes(`[${TAG.reference},`) ? [visible] : text];
    }),
  );
}

function worldData(
  { steps, sent, operations: byIndex }: Past,
  world: LiveWorld,
  inFlight: readonly Fields[],
  access: StateAccess,
  reads: ReadSet,
): WorldData {
  const { up, crashed } = statesIn(world, access);
  const stepCount = access.sandbox.sendUntimedSteps(steps);
  const operations = [...byIndex.values()];
  const mentioned = RUN_PARTS.filter((part) => access.sandbox.mentions(part));
  const untimed = { hasAllSteps: reads.steps === 'all' };
  return {
    processes: world.processes,
    up,
    run: { untimed, mentioned, now: 0, sent, stepCount, inFlight, operations, crashed },
  };
}

/** What each level promises, and the anomalies that the weaker ones allow. */
import type {
  Anomaly,
  AnomalyName,
  Claim,
  Finding,
  IsolationLevel,
  LiveWorld,
  Situation,
  Step,
} from '../../toolkit.ts';
import { broken, listOf, present, situationAt, stateOf, undecided, upheld } from '../../toolkit.ts';
import { deadlocked } from '../algorithm/locks.ts';
import { itemText, steps } from '../algorithm/messages.ts';
import { ADYA, BERENSON, DEADLOCKS, LEVEL_TITLES, type Level } from '../algorithm/options.ts';
import type { Store } from '../algorithm/state.ts';
import { database } from '../algorithm/store.ts';
import { anomalyAmong, anomalyAt, commitsAround, MAX_COMMITS } from './anomalies.ts';

function storeOf(world: LiveWorld): Store {
  return present(stateOf(database, world.snapshotOf(present(world.processes[0], 'database'))), 'the database');
}

function excuse(world: LiveWorld, weaker: readonly Level[]): Finding | undefined {
  const level = weaker.find((one) => one === world.option('level'));
  return level && undecided(`Nothing is promised: ${LEVEL_TITLES[level]} is a weaker level.`);
}

export const noDirtyReads: Claim<null, Step<typeof steps, 'read'>> = {
  id: 'no-dirty-reads',
  claim: 'No transaction reads what another one has not committed.',
  source: `${BERENSON}, P1`,
  on: ['read'],
  start: null,
  observe: (_, world, { id, detail }) => [
    null,
    excuse(world, ['read-uncommitted']) ??
      (detail.dirty
        ? broken([id], `${detail.client} reads ${itemText(detail)}, which T${detail.writer} has not committed.`)
        : undefined),
  ],
  conclude: (_, world) => excuse(world, ['read-uncommitted']),
};

type CycleClaim = Claim<boolean, Step<typeof steps, 'read' | 'decide'>>;

/** No cycle that `forbiddenBy` forbids, except at the `weaker` levels. Memory: whether there was a dirty read. */
function noCycles(forbiddenBy: IsolationLevel, weaker: readonly Level[]): Omit<CycleClaim, 'id' | 'claim' | 'source'> {
  return {
    on: ['read', 'decide'],
    start: false,
    observe(wasDirty, world, { id, name, detail }) {
      const excused = excuse(world, weaker);
      if (wasDirty || excused !== undefined) return [wasDirty, excused];
      if (name === 'read')
        return [detail.dirty, detail.dirty ? undecided('Nothing is promised after a dirty read.') : undefined];
      if (detail.outcome === 'abort') return [false, undefined];
      const store = storeOf(world);
      const { commits, isComplete } = commitsAround(store, store.committed.length);
      const anomaly = anomalyAmong(commits, forbiddenBy);
      if (anomaly !== undefined)
        return [false, broken([id], `This is ${anomalyText(anomaly.name)}. ${anomaly.explanation.join(' ')}`)];
      return [
        false,
        isComplete ? undefined : undecided(`Cycles that span more than ${MAX_COMMITS} commits were not looked for.`),
      ];
    },
    conclude: (_, world) => excuse(world, weaker),
  };
}

/** `a lost update`, `write skew`. */
export function anomalyText(name: AnomalyName): string {
  if (name === 'read-only anomaly') return `the ${name}`;
  return name.endsWith('skew') ? name : `a ${name}`;
}

export const noLostUpdateOrReadSkew: CycleClaim = {
  id: 'no-lost-update-or-read-skew',
  claim: 'No update is lost, and each committed transaction has read from one consistent state.',
  source: `${BERENSON}, P4 and A5A; ${ADYA}`,
  ...noCycles('snapshot-isolation', ['read-uncommitted', 'read-committed']),
};

export const serializable: CycleClaim = {
  id: 'serializable',
  claim: 'The committed transactions have the same effect as if they had run one after the other.',
  source: `${ADYA}, PL-3`,
  ...noCycles('serializable', ['read-uncommitted', 'read-committed', 'repeatable-read', 'snapshot']),
};

export const deadlocksEnd: Claim<null> = {
  id: 'deadlocks-end',
  claim: 'No deadlock lasts.',
  source: DEADLOCKS,
  on: [],
  start: null,
  observe: () => [null, undefined],
  conclude(_, world) {
    const store = storeOf(world);
    const clients = deadlocked(store).map(({ client }) => client);
    if (clients.length === 0) return upheld();
    if (store.isCheckDue) return undecided('The run ends before the database looks for the deadlock.');
    if (world.statusOf(present(world.processes[0], 'database')) === 'crashed')
      return undecided('The database never looked for the deadlock. It has crashed, and a restart would end it.');
    return broken([], `${listOf(clients)} still wait for each other at the end of the run.`);
  },
};

/** G2 is write skew by phantoms, so it is a case of both. */
function isCaseOf(name: AnomalyName, anomaly: Anomaly): boolean {
  return name === anomaly.name || (name === 'phantom' && anomaly.code === 'G2');
}

function anomalySituation(id: string, title: string, name?: AnomalyName): Situation<null> {
  return situationAt(steps, 'decide', {
    id,
    title,
    when({ outcome }, _, world) {
      const store = storeOf(world);
      const anomaly = outcome === 'commit' ? anomalyAt(store, store.committed.length) : undefined;
      return anomaly !== undefined && (name === undefined || isCaseOf(name, anomaly));
    },
  });
}

export const situations = [
  anomalySituation('write-skew', 'Write skew: transactions overwrite what the others have read', 'write skew'),
  anomalySituation('lost-update', 'Lost update: a write replaces one that its transaction never saw', 'lost update'),
  anomalySituation('read-skew', 'Read skew: a transaction sees only a part of another one', 'read skew'),
  anomalySituation('phantom', 'Phantom: another transaction changes which rows match a query', 'phantom'),
  anomalySituation('cycle', 'No serial order: the dependencies of transactions form a cycle'),
  situationAt(steps, 'read', {
    id: 'dirty-read',
    title: 'Dirty read: a transaction reads a write that is not committed',
    when: ({ dirty }) => dirty,
  }),
  situationAt(steps, 'wait', {
    id: 'deadlock',
    title: 'Deadlock: transactions wait for each other’s locks',
    when: ({ txn }, _, world) => deadlocked(storeOf(world)).some(({ id }) => id === txn),
  }),
];

/** A client runs one transaction at a time, and retries it until it succeeds (Spanner §4.2.1 and §4.2.2). */
import type { Effect, OperationInput, ProcessId, Reaction, WithReading } from '../../toolkit.ts';
import { chart, invoke, present, Queue, respond } from '../../toolkit.ts';
import { ACCOUNTS, type Account, accountNamed, accountOf, GROUPS, otherThan } from './accounts.ts';
import { type Audit, type Of, type SpannerEvent, send, step, type Transfer, type Version } from './messages.ts';
import { PAPER, type Settings, type SpannerInput } from './options.ts';
import { bounded, earliest, latest, rule } from './timestamps.ts';

export interface Client extends Settings {
  readonly queue: Queue<OperationInput>;
  /** Counts audits and attempts at transfers. It survives a crash. */
  readonly attempt: number;
  /** The latest transaction, and the versions that it has read. */
  readonly current: Transfer | Audit | null;
  readonly seen: Readonly<Partial<Record<Account, Version>>>;
  readonly leaders: Readonly<Record<Account, ProcessId>>;
}

type Next = Reaction<Client>;
type Ask = { readonly type: 'ask'; readonly operation: OperationInput } & WithReading;

function create({ id, options, rules }: SpannerInput): Client {
  const leaders = { Alice: GROUPS.Alice[0], Bob: GROUPS.Bob[0] };
  return { id, options, rules, queue: Queue.empty(), attempt: 0, current: null, seen: {}, leaders };
}

export const auditTimestamp = rule('audit-timestamp', {
  says: 'It reads both accounts at the latest possible time, without locks.',
  source: `${PAPER}, §4.2.2`,
  facts: ['earliest', 'latest'],
  gives: 'number',
  is: 'latest',
});

function begin(state: Client, now: WithReading): Next {
  const operation = present(state.queue.first, 'operation');
  const payer = accountNamed(operation.args?.from);
  const name = { client: state.id, attempt: state.attempt + 1 };
  const interval = { earliest: earliest(state, now), latest: latest(state, now) };
  const current: Transfer | Audit = payer
    ? { ...name, began: now.reading.wall, payer, amount: Number(operation.args?.amount) }
    : { ...name, timestamp: bounded(auditTimestamp(state, interval)) };
  const begun =
    'payer' in current ? step('begin-transfer', { transfer: current, isRetry: false }) : step('begin-audit', current);
  return [
    { ...state, queue: state.queue.rest(), attempt: name.attempt, current, seen: {} },
    [invoke(operation), begun],
  ];
}

function restart(state: Client, { payload }: Of<'Wounded' | 'Decision'>): Next {
  const transfer = { ...payload.transfer, attempt: state.attempt + 1 };
  return [
    { ...state, attempt: transfer.attempt, current: transfer, seen: {} },
    [step('begin-transfer', { transfer, isRetry: true })],
  ];
}

function hasBoth({ seen }: Client): boolean {
  return ACCOUNTS.every((account) => seen[account] !== undefined);
}

/** The groups whose answers the transaction needs next. */
export function awaitedBy(state: Client): readonly Account[] {
  const { current, seen } = state;
  return current && 'payer' in current && hasBoth(state) ? [current.payer] : ACCOUNTS.filter((one) => !seen[one]);
}

/** The request of the transaction's present phase. Writes stay at the client until it has both locks. */
function requestTo(state: Client, server: ProcessId): readonly Effect[] {
  const { current, seen, leaders } = state;
  const account = accountOf(server);
  const version = seen[account];
  if (current === null) return [];
  if (!('payer' in current)) return version ? [] : [send(server, 'Read', current)];
  if (!version || !hasBoth(state)) return [send(server, 'Lock', { transfer: current })];
  const balance = version.balance + (account === current.payer ? -current.amount : current.amount);
  return [
    send(server, 'Commit', { transfer: current, balance, read: version.timestamp, peer: leaders[otherThan(account)] }),
  ];
}

function askAll(state: Client): Next {
  const requests = ACCOUNTS.flatMap((account) => GROUPS[account].flatMap((server) => requestTo(state, server)));
  return [state, [step('ask-again', { silent: awaitedBy(state) }), ...requests]];
}

function noteBalance(state: Client, { from, payload: { balance, timestamp } }: Of<'Locked' | 'Balance'>): Next {
  return [{ ...state, seen: { ...state.seen, [accountOf(from)]: { balance, timestamp } } }, []];
}

function noteLeader(state: Client, { from }: SpannerEvent): Next {
  return [{ ...state, leaders: { ...state.leaders, [accountOf(from)]: from } }, []];
}

function endAudit(state: Client): Next {
  const { Alice, Bob } = state.seen;
  if (!Alice || !Bob || state.current === null || 'payer' in state.current) return [state, []];
  const total = Alice.balance + Bob.balance;
  return [state, [step('audit', { ...state.current, Alice, Bob, total }), respond(total)]];
}

function endTransfer(state: Client, { payload: { transfer, timestamp } }: Of<'Decision'>): Next {
  return [state, [step('transferred', { transfer, timestamp: timestamp ?? 0 }), respond(null)]];
}

function isCurrent({ attempt }: Client, { payload }: SpannerEvent): boolean {
  return ('transfer' in payload ? payload.transfer : payload).attempt === attempt;
}

export const client = chart<Client, SpannerEvent | Ask>(create)({
  id: 'client',
  delays: { requestTimeout: (state) => state.options.requestTimeout },
  guards: {
    hasAudit: ({ queue }) => String(queue.first?.op) === 'audit',
    hasTransfer: ({ queue }) => String(queue.first?.op) === 'transfer',
    hasBoth,
    isCurrent,
    isCommitted: (state, event: Of<'Decision'>) => isCurrent(state, event) && event.payload.timestamp !== null,
  },
  actions: {
    enqueue: (state, { operation }: Ask) => [{ ...state, queue: state.queue.push(operation) }, []],
    askLeaders: (state) => [state, ACCOUNTS.flatMap((account) => requestTo(state, state.leaders[account]))],
    begin,
    restart,
    askAll,
    noteBalance,
    noteLeader,
    endAudit,
    endTransfer,
  },
  on: { ask: { actions: 'enqueue' } },
  initial: 'idle',
  states: {
    idle: {
      always: [
        { guard: 'hasAudit', target: 'auditing', actions: ['begin', 'askLeaders'] },
        { guard: 'hasTransfer', target: 'locking', actions: ['begin', 'askLeaders'] },
      ],
    },
    auditing: {
      always: { guard: 'hasBoth', target: 'idle', actions: 'endAudit' },
      after: { requestTimeout: { target: 'auditing', reenter: true, actions: 'askAll' } },
      on: { Balance: { guard: 'isCurrent', actions: ['noteLeader', 'noteBalance'] } },
    },
    locking: {
      always: { guard: 'hasBoth', target: 'committing', actions: 'askLeaders' },
      after: { requestTimeout: { target: 'locking', reenter: true, actions: 'askAll' } },
      on: {
        Locked: { guard: 'isCurrent', actions: ['noteLeader', 'noteBalance'] },
        Wounded: { guard: 'isCurrent', target: 'locking', reenter: true, actions: ['restart', 'askLeaders'] },
      },
    },
    // From here on only the coordinator can end the attempt. Otherwise the money could move twice.
    committing: {
      after: { requestTimeout: { target: 'committing', reenter: true, actions: 'askAll' } },
      on: {
        Decision: [
          { guard: 'isCommitted', target: 'idle', actions: ['noteLeader', 'endTransfer'] },
          { guard: 'isCurrent', target: 'locking', actions: ['noteLeader', 'restart', 'askLeaders'] },
        ],
      },
    },
  },
});

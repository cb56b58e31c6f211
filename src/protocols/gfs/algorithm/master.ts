/** The master knows where the chunk is, and leases it to one replica at a time. No record passes through it. */
import type { Effect, Micros, ProcessId, Reaction, WithReading } from '../../toolkit.ts';
import { chart, rulesOver, startTimer } from '../../toolkit.ts';
import { type GfsEvent, type Lease, type Locations, type Of, type Report, send, step } from './messages.ts';
import { type GfsInput, PAPER, type Settings, serversOf } from './options.ts';

/** The heartbeat intervals for which the master waits for a silent chunkserver. */
const PATIENCE = 3;

export interface Master extends Settings {
  readonly servers: readonly ProcessId[];
  /** On disk: the current version, and the highest version that was ever sent out. */
  readonly version: number;
  readonly proposed: number;
  /** In memory only: a restarted master learns the locations from the chunkservers. */
  readonly reports: Readonly<Record<ProcessId, Report & { readonly missed: number }>>;
  /** The replicas that were asked to store `proposed`, and the intervals since the first of them did. */
  readonly invited: readonly ProcessId[];
  readonly rounds: number;
  readonly lease: Lease | null;
  /** Until this reading of its own clock, some replica may be primary. */
  readonly leasedUntil: Micros | null;
  /** The request number of each client that waits for a primary. */
  readonly waiting: Readonly<Record<ProcessId, number>>;
}

function create({ id, processes, options, rules, incarnation, reading }: GfsInput): Master {
  const servers = serversOf(processes);
  const known = incarnation === 0 ? servers : [];
  return {
    id,
    options,
    rules,
    servers,
    version: 0,
    proposed: 0,
    reports: Object.fromEntries(known.map((server) => [server, { version: 0, sentAt: -1, missed: 0 }])),
    invited: [],
    rounds: 0,
    lease: null,
    leasedUntil: incarnation === 0 ? null : reading.monotonic + options.lease,
    waiting: {},
  };
}

const rule = rulesOver(({ rules }: Master) => rules, {
  version: ['number', 'the replica’s version of the chunk'],
  current: ['number', 'the master’s version of the chunk', ({ version }) => version],
  highest: ['number', 'the highest version that the master has sent out', ({ proposed }) => proposed],
});

export const isCurrent = rule('is-current', {
  says: 'The master lists the replica to clients only if it has the current version.',
  source: `${PAPER}, §4.5`,
  facts: ['version', 'current'],
  is: 'version >= current',
});

/** The replicas that are neither silent nor stale. Clients hear of no others (§4.5). */
export function available(state: Master): readonly ProcessId[] {
  return state.servers.filter((id) => {
    const report = state.reports[id];
    return report !== undefined && report.missed <= PATIENCE && isCurrent(state, report);
  });
}

/** The replicas of the lease that are no longer available. */
export function absent(state: Master): readonly ProcessId[] {
  const present = available(state);
  return state.lease?.replicas.filter((id) => !present.includes(id)) ?? [];
}

export function confirmed({ invited, reports, proposed }: Master): readonly ProcessId[] {
  return invited.filter((id) => reports[id]?.version === proposed);
}

function noteReport(
  state: Master,
  { from, payload: { version, sentAt } }: Of<'Heartbeat' | 'VersionStored'>,
): Reaction<Master> {
  const before = state.reports[from];
  if (before !== undefined && sentAt < before.sentAt) return [state, []];
  const next = { ...state, reports: { ...state.reports, [from]: { version, sentAt, missed: 0 } } };
  // Only a master that has lost its disk hears of a version that it never sent out.
  if (version > state.proposed) return [{ ...next, version, proposed: version }, []];
  if (version > state.version && state.invited.length === 0) return adopt(next, from, version);
  const wasSilent = before !== undefined && before.missed > PATIENCE;
  if (isCurrent(state, { version })) return [next, wasSilent ? [step('relist', { server: from })] : []];
  const isNews = wasSilent || before?.version !== version;
  return [next, isNews ? [step('stale', { server: from, version, current: state.version })] : []];
}

/**
 * §4.5: the master failed while it granted a lease, so it takes the higher version to be up to date. It forgets the
 * lower reports, and judges those replicas by their next ones.
 */
function adopt(state: Master, server: ProcessId, version: number): Reaction<Master> {
  const reports = Object.fromEntries(Object.entries(state.reports).filter(([, one]) => one.version >= version));
  return [{ ...state, version, reports }, [step('adopt', { server, version, before: state.version })]];
}

function countSilence(state: Master): Reaction<Master> {
  const aged = Object.entries(state.reports).map(([id, report]) => [id, { ...report, missed: report.missed + 1 }]);
  const silent = available(state).filter((id) => state.reports[id]?.missed === PATIENCE);
  return [{ ...state, reports: Object.fromEntries(aged) }, silent.map((server) => step('suspect', { server }))];
}

/** Step 2. */
function answer(client: ProcessId, request: number, { version, primary, replicas }: Locations): readonly Effect[] {
  return [
    step('locate', { client, version, primary, replicas }),
    send(client, 'Locations', { request, version, primary, replicas }),
  ];
}

function locate(state: Master, { from, payload, reading }: Of<'Locate'>): Reaction<Master> {
  const { lease, version, leasedUntil } = state;
  if (!payload.toAppend) {
    const replicas = available(state);
    return [state, replicas.length === 0 ? [] : answer(from, payload.request, { version, primary: null, replicas })];
  }
  if (lease !== null && absent(state).length === 0) {
    // The client may be back because the grant was lost, or because the primary forgot it in a crash.
    const again = payload.attempt > 1 ? [send(lease.primary, 'Lease', { ...lease, isExtension: false })] : [];
    return [state, [...again, ...answer(from, payload.request, lease)]];
  }
  const next = { ...state, waiting: { ...state.waiting, [from]: payload.request } };
  const left = leasedUntil === null || ignoresLease(state) ? 0 : leasedUntil - reading.monotonic;
  return [next, left > 0 ? [step('wait', { primary: lease?.primary ?? null, absent: absent(state), left })] : []];
}

function needsLease(state: Master): boolean {
  return Object.keys(state.waiting).length > 0 && available(state).length > 0;
}

export const waitsForExpiry = rule('waits-for-expiry', {
  says: 'The master replaces a silent primary only after its lease has expired.',
  source: `${PAPER}, §3.1`,
  is: 'true',
});

function ignoresLease(state: Master): boolean {
  return absent(state).some((id) => id === state.lease?.primary) && !waitsForExpiry(state);
}

export const nextVersion = rule('next-version', {
  says: 'Before each new lease, the current replicas store a new, higher version.',
  source: `${PAPER}, §4.5`,
  facts: ['highest'],
  gives: 'number',
  is: 'highest + 1',
});

/** No number is used twice: a replica that is left out may have stored the last one without the master's knowledge. */
function raiseVersion(state: Master, invited: readonly ProcessId[]): Reaction<Master> {
  const proposed = nextVersion(state);
  return proposed > state.proposed ? announce({ ...state, invited, proposed }) : [{ ...state, invited }, []];
}

/** A replica that returns before the grant has missed no append. */
function inviteIfBack(state: Master, event: Of<'Heartbeat'>): Reaction<Master> {
  const { from } = event;
  const [next, effects] = noteReport(state, event);
  const isBack = available(next).includes(from) && !available(state).includes(from) && !state.invited.includes(from);
  return [isBack ? { ...next, invited: [...next.invited, from] } : next, effects];
}

function announce(state: Master): Reaction<Master> {
  return [
    { ...state, rounds: confirmed(state).length > 0 ? state.rounds + 1 : 0 },
    state.invited.map((to) => send(to, 'NewVersion', { version: state.proposed, current: state.version })),
  ];
}

/** The primary counts from its last report, and the master from now. So the lease ends first for the primary. */
function sendLease(state: Master, terms: Omit<Lease, 'until'>, { reading }: WithReading): Reaction<Master> {
  const lease = { ...terms, until: (state.reports[terms.primary]?.sentAt ?? 0) + state.options.lease };
  const isExtension = state.lease !== null;
  return [
    { ...state, lease, leasedUntil: reading.monotonic + state.options.lease },
    [...(isExtension ? [] : [step('grant', lease)]), send(lease.primary, 'Lease', { ...lease, isExtension })],
  ];
}

/** The new version is on every invited replica's disk before any client hears of it (§4.5). */
function grant(state: Master, event: WithReading): Reaction<Master> {
  const terms = { version: state.proposed, primary: state.invited[0] ?? '', replicas: state.invited };
  const [next, effects] = sendLease({ ...state, version: terms.version, invited: [], waiting: {} }, terms, event);
  const answers = Object.entries(state.waiting).flatMap(([client, request]) => answer(client, request, terms));
  return [next, [...effects, ...answers]];
}

/** §3.1. A lease with an absent replica is left to expire, because no append can succeed under it. */
function canExtend(state: Master, { from, payload }: Of<'Heartbeat'>): boolean {
  return payload.wantsExtension && from === state.lease?.primary && absent(state).length === 0;
}

export const master = chart<Master, GfsEvent | ({ readonly type: 'check' } & WithReading)>(create)({
  id: 'master',
  delays: {
    recovery: (state) => state.options.lease,
    lease: (state, { reading }) => Math.max(1, (state.leasedUntil ?? 0) - reading.monotonic),
    resend: (state) => state.options.heartbeat,
  },
  guards: {
    needsLease,
    skipsExpiry: (state) => needsLease(state) && ignoresLease(state),
    canExtend,
    hasRestarted: (state) => state.leasedUntil !== null,
    hasExpired: (state, { reading }: WithReading) => reading.monotonic >= (state.leasedUntil ?? 0),
    allConfirmed: (state) => confirmed(state).length === state.invited.length,
    someAreLate: (state) => state.rounds >= PATIENCE && confirmed(state).length > 0,
    onlyOthersAnswer: (state) =>
      confirmed(state).length === 0 && available(state).some((id) => !state.invited.includes(id)),
  },
  actions: {
    noteReport,
    countSilence,
    locate,
    announce,
    inviteIfBack,
    grant,
    scheduleCheck: (state) => [state, [startTimer('check', state.options.heartbeat)]],
    inviteAvailable: (state) => raiseVersion(state, available(state)),
    inviteConfirmed: (state) => raiseVersion(state, confirmed(state)),
    extend: (state, event: WithReading) => (state.lease ? sendLease(state, state.lease, event) : [state, []]),
    endLease: (state) => [{ ...state, lease: null, leasedUntil: null }, []],
  },
  initial: 'unleased',
  entry: 'scheduleCheck',
  on: {
    Locate: { actions: 'locate' },
    Heartbeat: { actions: 'noteReport' },
    VersionStored: { actions: 'noteReport' },
    check: { actions: ['countSilence', 'scheduleCheck'] },
  },
  states: {
    unleased: {
      always: [
        { guard: 'hasRestarted', target: 'recovering' },
        { guard: 'needsLease', target: 'granting', actions: 'inviteAvailable' },
      ],
    },
    // A lease from before the crash may still be valid.
    recovering: {
      after: {
        recovery: [
          { guard: 'hasExpired', target: 'unleased', actions: 'endLease' },
          { target: 'recovering', reenter: true },
        ],
      },
    },
    granting: {
      always: { guard: 'allConfirmed', target: 'leased', actions: 'grant' },
      on: { Heartbeat: { actions: 'inviteIfBack' } },
      after: {
        resend: [
          { guard: 'someAreLate', target: 'granting', reenter: true, actions: 'inviteConfirmed' },
          { guard: 'onlyOthersAnswer', target: 'granting', reenter: true, actions: 'inviteAvailable' },
          { target: 'granting', reenter: true, actions: 'announce' },
        ],
      },
    },
    leased: {
      always: { guard: 'skipsExpiry', target: 'unleased', actions: 'endLease' },
      on: { Heartbeat: { guard: 'canExtend', target: 'leased', reenter: true, actions: ['noteReport', 'extend'] } },
      after: {
        lease: [
          { guard: 'hasExpired', target: 'unleased', actions: 'endLease' },
          { target: 'leased', reenter: true },
        ],
      },
    },
  },
});

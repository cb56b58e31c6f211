/**
 * A process of the control plane: it decides on the chain and answers heartbeats, which are the servers' leases. Alone, what
 * it decides stands as soon as it is written down. In a group, configurations are values in the log of a Raft group
 * (`raft/algorithm/embedded.ts`): the leader proposes them, and nobody acts on one before it is applied.
 */

import {
  decidedValue,
  isConfirmed,
  isInCharge,
  isLeader,
  type Member,
  type MemberStorage,
  nextRound,
  onRaftEvents,
  propose,
  type RaftMessage,
  type RaftTimer,
  raftOf,
  react,
  startMember,
  storageOf,
  undecidedValues,
} from '../../raft/algorithm/embedded.ts';
import type { Effect, ProcessId, ProcessInput, Reaction, RuleChanges, WithReading, Writable } from '../../toolkit.ts';
import { cancelTimer, reducer, startTimer } from '../../toolkit.ts';
import {
  type Configuration,
  chainOf,
  isController,
  parseConfiguration,
  printConfiguration,
  UNCONFIGURED,
} from './configuration.ts';
import { freshReports, nextConfiguration, noteHeartbeat, type Reports, storesFirst } from './control.ts';
import { type Of, send, step } from './messages.ts';
import { type ChainOptions, withOtherSide } from './options.ts';
import type { Suspicion } from './suspicion.ts';

/** Under this key the log holds the chain. */
const KEY = 'chain';

/** A heartbeat that is answered once it is sure that this member still led when it came. */
interface Waiting {
  readonly server: ProcessId;
  readonly sentAt: number;
  /** The first round of Raft's own heartbeats that went out after it. */
  readonly round: number;
}

export interface ControlState {
  readonly servers: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  readonly options: ChainOptions;
  readonly rules: RuleChanges;
  /** On stable storage: here where this process is alone, in the Raft log where it is not. */
  readonly configuration: Configuration;
  readonly reports: Reports;
  /** Its own clock when it told everybody last, and at its last look at the reports. */
  readonly announcedAt: number;
  readonly lookedAt: number;
  /** Its place in the group; null: this process decides alone. */
  readonly member: Member | null;
  readonly waiting: readonly Waiting[];
  /** The epoch and term of its last proposal: it is not made twice. */
  readonly proposed: string;
}

type Next = Reaction<ControlState>;
type ControlStorage = Partial<MemberStorage & { readonly configuration: Configuration }>;
type ControlInput = ProcessInput<ChainOptions, ControlStorage>;
type ControlEvent =
  Of<'Heartbeat' | 'Locate'> | RaftMessage | RaftTimer | ({ readonly type: 'inspection' } & WithReading) | Suspicion;

export const controlPlane = reducer<ControlState, ControlEvent>({
  id: 'control',
  create: (input: ControlInput) => {
    const { processes, clients, rules, reading } = input;
    const options = withOtherSide(input);
    const servers = processes.filter((process) => !isController(process));
    return {
      servers,
      clients,
      options,
      rules,
      configuration: UNCONFIGURED,
      reports: freshReports(servers, reading.monotonic),
      announcedAt: 0,
      lookedAt: reading.monotonic,
      member: null,
      waiting: [],
      proposed: '',
    };
  },
  start: (state, input: ControlInput) => {
    const { processes, stable, reading } = input;
    const { electionTimeout, heartbeat } = state.options;
    const members = processes.filter(isController);
    if (members.length > 1) {
      const [member, effects] = startMember(input, members, stable, { electionTimeout, heartbeat });
      return [{ ...state, member }, effects];
    }
    // The first chain, before which there was no lease, or the one that was.
    const begun = { ...state, reports: freshReports(state.servers, reading.monotonic, state.configuration.epoch > 0) };
    const [decided, told] = decide(begun, { reading });
    return [decided, [...(decided === begun ? tellAll(state) : told), startTimer('inspection', heartbeat)]];
  },
  on: {
    inspection: inspect,
    suspicion: suspect,
    Heartbeat: hear,
    Locate: (state, { from }) => [state, state.configuration.epoch > 0 ? tell(state.configuration, [from]) : []],
    ...onRaftEvents(passToRaft),
  },
});

/** To change, and written out, as every heartbeat changes it (docs/dev/adr/statecharts.md). */
function copyOf(state: ControlState): Writable<ControlState> {
  return {
    servers: state.servers,
    clients: state.clients,
    options: state.options,
    rules: state.rules,
    configuration: state.configuration,
    reports: state.reports,
    announcedAt: state.announcedAt,
    lookedAt: state.lookedAt,
    member: state.member,
    waiting: state.waiting,
    proposed: state.proposed,
  };
}

export function controlStorage(state: ControlState): ControlStorage {
  if (state.member !== null) return storageOf(state.member);
  return { configuration: storesFirst(state) ? state.configuration : UNCONFIGURED };
}

/** Whether it decides: alone, or as the leader of its group. */
export function leads({ member }: ControlState): boolean {
  return member === null || isLeader(member);
}

/** Missed its own looks, as after a pause: then silence says nothing about the others. */
const LATE = 3;

function inspect(state: ControlState, event: WithReading): Next {
  const { options, lookedAt, reports, servers } = state;
  const now = event.reading.monotonic;
  const late = now - lookedAt > LATE * options.heartbeat;
  const looked = copyOf(state);
  looked.lookedAt = now;
  looked.reports = late ? freshReports(servers, now) : reports;
  const [decided, effects] = decide(looked, event);
  return [decided, [...effects, startTimer('inspection', options.heartbeat)]];
}

/** A suspicion may be wrong, so a lease is waited out first (Gray, Cheriton 1989, §2): until an inspection finds silence. */
function suspect(state: ControlState, event: Suspicion): Next {
  const { reports, options, configuration } = state;
  const { server, reading } = event;
  const report = reports[server];
  if (report === undefined || !leads(state) || !isInChain(configuration, server)) return [state, []];
  if (!report.mayHaveLease || options.lease === 0) return decide(state, event, server);
  const ignoredUntil = reading.monotonic + options.detectAfter + options.heartbeat;
  return [{ ...state, reports: { ...reports, [server]: { ...report, ignoredUntil } } }, []];
}

/** A leader without a majority answers nobody; what it does not answer must not pile up. */
const MAX_WAITING = 100;

/** The heartbeat of a server in the chain is answered: by a leader when a majority has shown that nobody led after it had come. */
function hear(state: ControlState, event: Of<'Heartbeat'>): Next {
  const { from: server, payload, reading } = event;
  if (!leads(state) || reading.monotonic < (state.reports[server]?.ignoredUntil ?? 0)) return [state, []];
  const { sentAt, ready } = payload;
  const [noted, reminder] = noteAndRemind(state, event);
  const { member } = noted;
  const lease = member === null && isInChain(state.configuration, server) ? [send(server, 'Alive', { sentAt })] : [];
  const heard = member === null ? noted : awaitRound(noted, { server, sentAt, round: nextRound(member) });
  const [decided, effects] = ready > 0 ? decide(heard, event) : [heard, []];
  return [decided, [...lease, ...reminder, ...effects]];
}

function awaitRound(state: ControlState, heartbeat: Waiting): ControlState {
  const others = state.waiting.filter((one) => one.server !== heartbeat.server || state.waiting.length < MAX_WAITING);
  const next = copyOf(state);
  next.waiting = [...others, heartbeat];
  return next;
}

/** A server that speaks of an old epoch is told the new one, at most once a heartbeat: it may be on its way. */
function noteAndRemind(state: ControlState, { from, payload, reading }: Of<'Heartbeat'>): Next {
  const now = reading.monotonic;
  const { configuration, announcedAt, options } = state;
  const noted = copyOf(state);
  noted.reports = noteHeartbeat(state.reports, from, payload, now);
  const report = noted.reports[from];
  const isTold = payload.epoch >= configuration.epoch;
  if (report === undefined || isTold || now - Math.max(report.toldAt, announcedAt) < options.heartbeat)
    return [noted, []];
  noted.reports = { ...noted.reports, [from]: { ...report, toldAt: now } };
  return [noted, tell(configuration, [from])];
}

function isInChain(configuration: Configuration, server: ProcessId): boolean {
  return chainOf(configuration).includes(server);
}

function tell(configuration: Configuration, to: readonly ProcessId[]): readonly Effect[] {
  return to.map((id) => send(id, 'Configure', configuration));
}

function tellAll({ configuration, servers, clients }: ControlState): readonly Effect[] {
  return tell(configuration, [...servers, ...clients]);
}

/** If another chain is needed: alone it is decided at once, a leader proposes it to its log. */
function decide(state: ControlState, event: WithReading, givenUp?: ProcessId): Next {
  const { servers, configuration, reports, options, member, rules } = state;
  const now = event.reading.monotonic;
  const next = nextConfiguration({ servers, configuration, reports, options, rules, givenUp }, now);
  if (next === undefined) return [state, []];
  if (member === null) return announce(state, next, now);
  if (!storesFirst(state)) {
    const [proposed, effects] = proposeChain(state, member, next, event);
    const [announced, told] = announce(proposed, next, now);
    return [announced, [...effects, ...told]];
  }
  // Only the first proposal on top of a configuration can win.
  const proposed = `${next.epoch}/${raftOf(member).term}`;
  if (!isInCharge(member) || state.proposed === proposed) return [state, []];
  return proposeChain({ ...state, proposed }, member, next, event);
}

function announce(state: ControlState, configuration: Configuration, now: number): Next {
  const announced = { ...state, configuration, announcedAt: now };
  const { epoch } = configuration;
  const told = leads(state) ? tellAll(announced) : [];
  return [announced, [step('configure', { epoch, chain: chainOf(configuration) }), ...told]];
}

function proposeChain(state: ControlState, member: Member, next: Configuration, event: WithReading): Next {
  const expected = state.configuration.epoch === 0 ? null : printConfiguration(state.configuration);
  return follow(state, propose(member, { key: KEY, value: printConfiguration(next), expected }, event), event);
}

function passToRaft(state: ControlState, event: RaftMessage | RaftTimer): Next {
  return state.member === null ? [state, []] : follow(state, react(state.member, event), event);
}

/** What a reaction of Raft's means for the chain: an election won or lost, a configuration applied, leases that are sure now. */
function follow(before: ControlState, [member, sent]: Reaction<Member>, event: WithReading): Next {
  const now = event.reading.monotonic;
  const [elected, timer] = noteElection(before, { ...before, member }, now);
  const [applied, announced] = adoptDecided(elected, member, now);
  if (!isLeader(member)) return [applied, [...sent, ...announced, ...timer]];
  const opens = isInCharge(member) && !(before.member !== null && isInCharge(before.member));
  const opened = opens ? { ...applied, announcedAt: now } : applied;
  const told = opens && announced.length === 0 && opened.configuration.epoch > 0 ? tellAll(opened) : [];
  const [granted, leases] = grantLeases(opened, member);
  const [decided, effects] = opens ? decide(granted, event) : [granted, []];
  return [decided, [...sent, ...announced, ...told, ...leases, ...effects, ...timer]];
}

function noteElection(before: ControlState, state: ControlState, now: number): Next {
  if (leads(before) === leads(state)) return [state, []];
  const fresh = { ...state, reports: freshReports(state.servers, now), lookedAt: now, waiting: [] };
  const { heartbeat } = state.options;
  return [fresh, [leads(state) ? startTimer('inspection', heartbeat) : cancelTimer('inspection')]];
}

/** A configuration that the group has agreed on counts from here on; the leader tells everybody. */
function adoptDecided(state: ControlState, member: Member, now: number): Next {
  const text = decidedValue(member, KEY);
  const decided = text === null ? UNCONFIGURED : parseConfiguration(text);
  return decided.epoch > state.configuration.epoch ? announce(state, decided, now) : [state, []];
}

function grantLeases(state: ControlState, member: Member): Next {
  if (!isInCharge(member)) return [state, []];
  const due = state.waiting.filter(({ round }) => isConfirmed(member, round));
  if (due.length === 0) return [state, []];
  // In the chain, and in every chain that the log may yet decide on: a promise must not outlive its server's place.
  const chains = [state.configuration, ...undecidedValues(member).map(parseConfiguration)];
  const staying = due.filter(({ server }) => chains.every((chain) => isInChain(chain, server)));
  return [
    { ...state, waiting: state.waiting.filter((one) => !due.includes(one)) },
    staying.map(({ server, sentAt }) => send(server, 'Alive', { sentAt })),
  ];
}

/**
 * The controller: it alone decides who leads and who is in sync. It knows nothing of the logs.
 * In Kafka it is a Raft group; here it is one process with stable storage.
 */
import { type Effect, type ProcessId, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type Election, type Of, type Partition, send, step } from './messages.ts';
import { type KafkaInput, type Settings, settingsOf } from './options.ts';

export interface Controller extends Settings {
  readonly partition: Partition;
  /**
   * The eligible leader replicas (KIP-966). They left while too few were in sync for the high watermark to move, so
   * they still have every committed record.
   */
  readonly elr: readonly ProcessId[];
  readonly lastLeader: ProcessId | null;
}

type SessionTimeout = { readonly type: 'session'; readonly broker: ProcessId };

/** All processes know this when the run starts. */
export function firstPartition(brokers: readonly ProcessId[]): Partition {
  const brokerEpochs = Object.fromEntries(brokers.map((broker) => [broker, 0]));
  return { leader: brokers[0] ?? null, leaderEpoch: 0, partitionEpoch: 0, isr: brokers, fenced: [], brokerEpochs };
}

function create(input: KafkaInput): Controller {
  const settings = settingsOf(input);
  const partition = firstPartition(settings.brokers);
  return { ...settings, partition, elr: [], lastLeader: partition.leader };
}

function without(brokers: readonly ProcessId[], broker: ProcessId): readonly ProcessId[] {
  return brokers.filter((one) => one !== broker);
}

function changed(state: Controller, change: Partial<Partition>): Controller {
  return { ...state, partition: { ...state.partition, ...change } };
}

const rule = rulesOver(({ rules }: Controller) => rules, {});

export const tracksEligible = rule('tracks-eligible', {
  says: 'If too few stay in sync to commit, that broker remains eligible to lead, unless it may have lost records in a crash.',
  source: 'KIP-966',
  is: 'true',
});

function withIsr(state: Controller, isr: readonly ProcessId[]): Controller {
  // Without eligible replicas the last one in sync stays, whatever happens to it.
  if (!tracksEligible(state)) return isr.length === 0 ? state : changed(state, { isr });
  const complete = isr.length < state.minIsr ? [...state.partition.isr, ...state.elr] : [];
  const elr = state.brokers.filter((broker) => complete.includes(broker) && !isr.includes(broker));
  return { ...changed(state, { isr }), elr };
}

/** The broker no longer leads, and is no longer in sync. */
function remove(state: Controller, broker: ProcessId): Controller {
  const { leader, isr } = state.partition;
  return withIsr(leader === broker ? changed(state, { leader: null }) : state, without(isr, broker));
}

function candidateOf({ partition, elr, lastLeader, brokers, options }: Controller): [ProcessId, Election] | undefined {
  const live = brokers.filter((broker) => !partition.fenced.includes(broker));
  const inSync = live.find((broker) => partition.isr.includes(broker));
  if (inSync !== undefined) return [inSync, 'isr'];
  const eligible = live.find((broker) => elr.includes(broker));
  if (eligible !== undefined) return [eligible, 'elr'];
  // Where no replica is known to be complete, the last leader is the best guess.
  const guess = partition.isr.length + elr.length === 0 ? live.find((broker) => broker === lastLeader) : undefined;
  const unclean = guess ?? (options['unclean.leader.election.enable'] ? live[0] : undefined);
  return unclean === undefined ? undefined : [unclean, 'unclean'];
}

function electIfNeeded(state: Controller): Reaction<Controller> {
  const candidate = state.partition.leader === null ? candidateOf(state) : undefined;
  if (candidate === undefined) return [state, []];
  const [leader, from] = candidate;
  const epoch = state.partition.leaderEpoch + 1;
  const isr = from === 'isr' ? state.partition.isr : [leader];
  const elr = from === 'unclean' ? [] : without(state.elr, leader);
  return [
    { ...changed(state, { leader, leaderEpoch: epoch, isr }), elr, lastLeader: leader },
    [step('elect', { leader, epoch, from })],
  ];
}

/** Completes a change: it gets a leader if it can, a new partition epoch, and goes to all brokers. */
function publish(before: Controller, after: Controller, first: readonly Effect[]): Reaction<Controller> {
  const [elected, election] = electIfNeeded(after);
  const next = changed(elected, { partitionEpoch: before.partition.partitionEpoch + 1 });
  const { isr, fenced } = next.partition;
  const told = next.brokers.filter((broker) => !fenced.includes(broker));
  return [
    next,
    [
      ...first,
      ...(isr.join() === before.partition.isr.join() ? [] : [step('isr', { isr })]),
      ...election,
      ...told.map((broker) => send(broker, 'LeaderAndIsr', next.partition)),
    ],
  ];
}

function sessionTimer({ options }: Controller, broker: ProcessId): Effect {
  return startTimer('session', options['broker.session.timeout.ms'], { broker }, broker);
}

function fence(state: Controller, { broker }: SessionTimeout): Reaction<Controller> {
  const fenced = state.brokers.filter((one) => one === broker || state.partition.fenced.includes(one));
  return publish(state, changed(remove(state, broker), { fenced }), [step('fence', { broker })]);
}

/**
 * Kafka asks only whether the shutdown was clean, so after any crash the broker is neither in sync nor eligible
 * (`ReplicationControlManager.handleBrokerShutdown`; apache/kafka pull requests 14706 and 18045). With
 * `trustFlushedLogs`, a broker with its whole log stays a candidate, but a leader must still be elected anew.
 */
function register(state: Controller, heartbeat: Of<'BrokerHeartbeat'>): Controller {
  const { from, payload } = heartbeat;
  const { leader, brokerEpochs } = state.partition;
  const next = changed(state, { brokerEpochs: { ...brokerEpochs, [from]: payload.brokerEpoch } });
  if (isTrusted(state, heartbeat)) return leader === from ? remove(next, from) : next;
  const removed = remove(next, from);
  return { ...removed, elr: without(removed.elr, from) };
}

function isTrusted({ options }: Controller, { payload }: Of<'BrokerHeartbeat'>): boolean {
  return options.trustFlushedLogs && payload.isFlushed;
}

/**
 * A restarted broker is refused while its old session lasts, and does not renew that session. So it is fenced before it
 * registers (`ClusterControlManager.registerBroker`; apache/kafka pull requests 18045 and 19296).
 */
function handleHeartbeat(state: Controller, heartbeat: Of<'BrokerHeartbeat'>): Reaction<Controller> {
  const { from, payload } = heartbeat;
  const { brokerEpochs, fenced, partitionEpoch } = state.partition;
  const known = brokerEpochs[from] ?? 0;
  if (payload.brokerEpoch < known) return [state, []];
  const timer = sessionTimer(state, from);
  const hasRestarted = payload.brokerEpoch > known;
  if (hasRestarted && !fenced.includes(from) && !isTrusted(state, heartbeat))
    return [state, [step('refuseRegistration', { broker: from })]];
  if (hasRestarted || fenced.includes(from)) {
    const registered = hasRestarted ? register(state, heartbeat) : state;
    return publish(state, changed(registered, { fenced: without(fenced, from) }), [timer]);
  }
  const isBehind = payload.partitionEpoch < partitionEpoch;
  return [state, isBehind ? [timer, send(from, 'LeaderAndIsr', state.partition)] : [timer]];
}

/**
 * Only a proposal that is based on the current metadata counts. That keeps out an old leader, and a follower that was
 * fenced or restarted since. The sender of a stale proposal catches up with its next heartbeat.
 */
function alterPartition(state: Controller, { payload }: Of<'AlterPartition'>): Reaction<Controller> {
  if (payload.partitionEpoch !== state.partition.partitionEpoch) return [state, []];
  return publish(state, withIsr(state, payload.isr), []);
}

export const controller = reducer<Controller, Of<'BrokerHeartbeat' | 'AlterPartition'> | SessionTimeout>({
  id: 'controller',
  create,
  start: (state) => [
    state,
    state.brokers.flatMap((broker) => (state.partition.fenced.includes(broker) ? [] : [sessionTimer(state, broker)])),
  ],
  on: { BrokerHeartbeat: handleHeartbeat, AlterPartition: alterPartition, session: fence },
});

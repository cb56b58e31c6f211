/** A broker with one replica of the partition. It leads or follows as the controller says. */
import { chart, type Reaction, startTimer } from '../../toolkit.ts';
import { handleAnswer, isCurrentAnswer, sendFetch, startFollowing } from './follower.ts';
import {
  advance,
  cancelLagTimers,
  handleFetch,
  isCurrentFetch,
  type LagTimeout,
  markLate,
  produce,
  serveConsumer,
  startLeading,
} from './leader.ts';
import { type KafkaEvent, type Of, type Partition, send } from './messages.ts';
import { createReplica, NEW_EPOCH, type Replica } from './replica.ts';

function scheduleHeartbeat(state: Replica): Reaction<Replica> {
  return [state, [startTimer('heartbeat', state.settings.options['broker.heartbeat.interval.ms'])]];
}

/** Resends the pending proposal with it. */
function sendHeartbeat(state: Replica): Reaction<Replica> {
  const { controller, brokerEpoch, proposed, settings } = state;
  const { partitionEpoch } = state.partition;
  const interval = settings.options['flush.messages'];
  const isFlushed = interval === 0 ? brokerEpoch === 0 : interval === 1 && !state.hasLostDisk;
  return [
    state,
    [
      send(controller, 'BrokerHeartbeat', { brokerEpoch, partitionEpoch, isFlushed }),
      ...(proposed === null ? [] : [send(controller, 'AlterPartition', { partitionEpoch, isr: proposed })]),
    ],
  ];
}

/** Metadata from before its restart could make it lead with a log that has lost records. */
function isNewer({ partition, brokerEpoch, settings }: Replica, { payload }: Of<'LeaderAndIsr'>): boolean {
  return payload.partitionEpoch > partition.partitionEpoch && payload.brokerEpochs[settings.id] === brokerEpoch;
}

/** Metadata for this broker epoch shows that the controller has registered the broker, and knows of a lost disk. */
function withMetadata(state: Replica, partition: Partition): Replica {
  return { ...state, partition, hasLostDisk: false };
}

function changesLeader(state: Replica, event: Of<'LeaderAndIsr'>): boolean {
  const { leader, leaderEpoch } = event.payload;
  return isNewer(state, event) && (leader !== state.partition.leader || leaderEpoch !== state.partition.leaderEpoch);
}

function redirect(state: Replica, { type, from, payload }: Of<'Produce' | 'ConsumerFetch'>): Reaction<Replica> {
  if (type === 'Produce' && state.settings.options.acks === '0') return [state, []];
  const { request } = payload;
  const { leader } = state.partition;
  return [state, [send(from, 'ErrorResponse', { request, error: 'NOT_LEADER_OR_FOLLOWER', leader })]];
}

function sendMetadata(state: Replica, { from }: Of<'Metadata'>): Reaction<Replica> {
  const { leader, leaderEpoch } = state.partition;
  return [state, [send(from, 'MetadataResponse', { leader, leaderEpoch })]];
}

export const broker = chart<Replica, KafkaEvent | LagTimeout | { readonly type: 'heartbeat' }>(createReplica)({
  id: 'broker',
  delays: { fetchWait: (state) => state.settings.options['replica.fetch.wait.max.ms'] },
  guards: {
    isLeader: ({ partition, settings }) => partition.leader === settings.id,
    hasLeader: ({ partition }) => partition.leader !== null,
    changesLeader,
    isNewer,
    isCurrentAnswer,
    isCurrentFetch,
  },
  actions: {
    register: (state) => (state.brokerEpoch === 0 ? [state, []] : sendHeartbeat(state)),
    sendHeartbeat,
    scheduleHeartbeat,
    changeLeader: (state, { payload }: Of<'LeaderAndIsr'>) => [
      { ...withMetadata(state, payload), ...NEW_EPOCH },
      cancelLagTimers(state),
    ],
    // A newer partition epoch settles an open proposal: the controller has accepted it, or never will.
    updateIsr: (state, { payload }: Of<'LeaderAndIsr'>) => [{ ...withMetadata(state, payload), proposed: null }, []],
    redirect,
    sendMetadata,
    startFollowing,
    sendFetch,
    handleAnswer,
    startLeading,
    produce,
    serveConsumer,
    handleFetch,
    markLate,
    advance: (state) => advance(state),
  },
  initial: 'waiting',
  entry: ['register', 'scheduleHeartbeat'],
  on: {
    heartbeat: { actions: ['sendHeartbeat', 'scheduleHeartbeat'] },
    LeaderAndIsr: [
      { guard: 'changesLeader', target: '.waiting', actions: 'changeLeader' },
      { guard: 'isNewer', actions: 'updateIsr' },
    ],
    Produce: { actions: 'redirect' },
    ConsumerFetch: { actions: 'redirect' },
    Metadata: { actions: 'sendMetadata' },
  },
  states: {
    waiting: {
      always: [
        { guard: 'isLeader', target: 'leader', actions: 'startLeading' },
        { guard: 'hasLeader', target: 'follower', actions: 'startFollowing' },
      ],
    },
    follower: {
      entry: 'sendFetch',
      after: { fetchWait: { target: 'follower', reenter: true } },
      on: { FetchResponse: { guard: 'isCurrentAnswer', target: 'follower', reenter: true, actions: 'handleAnswer' } },
    },
    leader: {
      on: {
        LeaderAndIsr: [
          { guard: 'changesLeader', target: 'waiting', actions: 'changeLeader' },
          { guard: 'isNewer', actions: ['updateIsr', 'advance'] },
        ],
        Produce: { actions: 'produce' },
        ConsumerFetch: { actions: 'serveConsumer' },
        Fetch: { guard: 'isCurrentFetch', actions: 'handleFetch' },
        lag: { actions: 'markLate' },
      },
    },
  },
});

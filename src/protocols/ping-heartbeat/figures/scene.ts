/** Everybody watches everybody: how long each peer has been silent, and who is suspected for it. */
import { lengthText } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type ProcessState,
  type RunSoFar,
  stateOf,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import { type Card, cardsOf, type Row, type Scene } from '../../../draw/scene/parts.ts';
import { type Detector, detector, suspectsOf } from '../algorithm/detector.ts';
import { payloadAt } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

/** More peers have no row each. */
const MAX_ROWS = 3;

export function scene(world: World, { scenario: { processes }, trace }: RunSoFar): Scene {
  return {
    layout: processes.length === 4 ? { columns: [processes.slice(0, 2), processes.slice(2)] } : 'ring',
    cards: cardsOf(world, (process) => {
      const state = stateOf(detector, process.snapshot);
      return state === undefined ? {} : cardOf(state, process, world, trace);
    }),
  };
}

function cardOf(state: Detector, process: ProcessState, world: World, trace: Trace): Card {
  const peers = Object.keys(state.peers);
  const isUp = process.status === 'up';
  const suspects = isUp ? suspectsOf(state) : [];
  const wrongly = suspects.filter((id) => world.processes.some((one) => one.id === id && one.status !== 'crashed'));
  const peerRow = (peer: ProcessId): Row => {
    const label = strings.silenceOf(peer);
    if (!isUp) return { label, value: null };
    if (state.flaws.includes('wait-for-first') && state.peers[peer]?.arrivals === 0)
      return { label, cells: [{ text: strings.notTimed, color: 'fault' }] };
    const level = silenceOf(state, peer, process.lane, world, trace);
    return level < state.timeout
      ? { label, level, of: state.timeout }
      : { label, cells: [{ text: strings.over(lengthText(state.timeout)), color: 'fault' }] };
  };
  const manyRows = [
    { label: strings.trusted, cells: isUp ? peers.filter((id) => !suspects.includes(id)).map(numberOf) : [] },
    { label: strings.suspected, cells: suspects.map((id) => ({ text: numberOf(id), color: 'fault' })) },
  ];
  return {
    role: strings.timeout(lengthText(state.timeout)),
    tone: wrongly.length > 0 ? 'fault' : 'following',
    rows: peers.length > MAX_ROWS ? manyRows : peers.map(peerRow),
    note: isUp ? noteOf(suspects, wrongly) : silentNote(state),
  };
}

/** Short enough for a cell. */
function numberOf(id: ProcessId): string {
  return id.replace(/^S(?=\d+$)/, '');
}

function silentNote({ style }: Detector): string {
  return style === 'ping' ? strings.answersNoPings : strings.sendsNoHeartbeats;
}

function noteOf(suspects: readonly ProcessId[], wrongly: readonly ProcessId[]): string | undefined {
  const named = (ids: readonly ProcessId[]) => (ids.length > 2 ? [strings.nodes(ids.length)] : ids);
  if (wrongly.length > 0) return strings.wronglySuspects(named(wrongly));
  return suspects.length > 0 ? strings.suspectsCrash(named(suspects)) : undefined;
}

/** Since the peer's last heartbeat, or since the oldest ping that it has not answered; at most one timeout. */
function silenceOf(state: Detector, peer: ProcessId, lane: number, { at }: World, trace: Trace): number {
  const { style, timeout } = state;
  const { suspected = false, arrivals = 0, unanswered = [] } = state.peers[peer] ?? {};
  const [round] = unanswered;
  if (style === 'ping' && suspected && !state.flaws.includes('never-trust-again')) return timeout;
  if (style === 'ping' && round === undefined) return 0;
  let since = at;
  for (let tick = trace.tickCount(lane); tick > 0 && at - since < timeout; tick -= 1) {
    const id = trace.tick(lane, tick);
    const isPing = style === 'ping' && trace.kind(id) === 'send' && payloadAt('Ping', trace, id)?.round === round;
    const isHeartbeat = style === 'heartbeat' && trace.kind(id) === 'receive' && trace.lanes[trace.from(id)] === peer;
    since = trace.at(id);
    if (isPing || isHeartbeat) break;
  }
  return at - (style === 'heartbeat' && arrivals === 0 ? Math.max(since, startOf(lane, since, trace)) : since);
}

/** When the process started again, if that was after `since`. */
function startOf(lane: number, since: number, trace: Trace): number {
  const isRestart = (id: number) => trace.kind(id) === 'restart' && trace.lane(id) === lane;
  const restart = trace.landmarks(trace.countAt(since)).findLast(isRestart);
  return restart === undefined ? 0 : trace.at(restart);
}

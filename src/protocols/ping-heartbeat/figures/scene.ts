/** Everybody watches everybody: how long each peer has been silent, and who is suspected for it. */
import type { Card, ProcessId, ProcessState, Row, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, eventsOfKind, lengthText, stateOf } from '../../toolkit.ts';
import { type Detector, detector, suspectsOf, timesUnheard, trustsAgain } from '../algorithm/detector.ts';
import { lastReceived, lastSent } from '../algorithm/messages.ts';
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
    if (state.peers[peer]?.announced) return { label, cells: [{ text: strings.crashNotice, color: 'seeking' }] };
    if (state.peers[peer]?.arrivals === 0 && !timesUnheard(state))
      return { label, cells: [{ text: strings.notTimed, color: 'fault' }] };
    const level = world.at - (silentSince(state, peer, process, trace) ?? world.at);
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
    note: isUp ? noteOf(suspects, wrongly) : silentNote(state, process),
  };
}

/** Short enough for a cell. */
function numberOf(id: ProcessId): string {
  return id.replace(/^S(?=\d+$)/, '');
}

function silentNote({ style, crashNotice, crashOf }: Detector, { status }: ProcessState): string {
  if (crashNotice && status === 'crashed') return crashOf === 'machine' ? strings.machineDown : strings.machineUp;
  return style === 'ping' ? strings.answersNoPings : strings.sendsNoHeartbeats;
}

function noteOf(suspects: readonly ProcessId[], wrongly: readonly ProcessId[]): string | undefined {
  const named = (ids: readonly ProcessId[]) => (ids.length > 2 ? [strings.nodes(ids.length)] : ids);
  if (wrongly.length > 0) return strings.wronglySuspects(named(wrongly));
  return suspects.length > 0 ? strings.suspectsCrash(named(suspects)) : undefined;
}

/** The peer's last heartbeat, or the oldest ping that it has not answered; undefined if no pong is awaited. */
function silentSince(state: Detector, peer: ProcessId, { id, lane }: ProcessState, trace: Trace): number | undefined {
  const { suspected = false, arrivals = 0, unanswered = [] } = state.peers[peer] ?? {};
  const [round] = unanswered;
  if (state.style === 'ping') {
    if (suspected && trustsAgain(state)) return -Infinity;
    return round && lastSent('Ping', trace, ({ from, payload }) => from === id && payload.round === round)?.at;
  }
  if (arrivals > 0) return lastReceived('Heartbeat', trace, ({ from, to }) => from === peer && to === id)?.at ?? 0;
  const restart = eventsOfKind(trace, 'restart').findLast((one) => trace.lane(one) === lane);
  return restart === undefined ? 0 : trace.at(restart);
}

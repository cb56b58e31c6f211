/** Scenes for the layouts that no protocol of the gallery has yet, over runs of Raft. */

import { cardsOf, clientCard, type Scene } from '../../../src/draw/scene/parts.ts';
import { raftProcess } from '../../../src/protocols/raft/algorithm/machine.ts';
import { raft } from '../../../src/protocols/raft/index.ts';
import { type ProtocolDefinition, type RunSoFar, stateOf, type World } from '../../../src/protocols/toolkit.ts';

const withScene = (scene: (world: World, run: RunSoFar) => Scene): ProtocolDefinition => ({ ...raft, scene });

export const logs = withScene((world, { trace }) => ({
  layout: 'stack',
  cards: cardsOf(world, (process) => {
    const state = stateOf(raftProcess, process.snapshot);
    if (state === undefined) return clientCard(process, trace);
    const cells = state.log.entries.slice(0).map(({ term }, index) => ({
      text: `t${term}`,
      color: term,
      style: index < state.commitIndex ? ('solid' as const) : ('dashed' as const),
    }));
    return { rows: [{ label: 'log', cells, marks: { commit: state.commitIndex }, stable: true }] };
  }),
}));

export const quorums = withScene((world, { scenario: { processes, clients }, trace }) => ({
  layout: { columns: [clients.slice(0, 1), processes, clients.slice(1)] },
  cards: cardsOf(world, (process) =>
    process.client
      ? clientCard(process, trace)
      : { rows: [{ label: 'term', value: stateOf(raftProcess, process.snapshot)?.term }] },
  ),
  groups: [
    { of: processes.slice(0, 2), label: 'write quorum', tone: 'leading' },
    { of: processes.slice(1, 3), label: 'read quorum', tone: 'seeking' },
  ],
}));

export const hashRing = withScene((world, { scenario: { processes }, trace }) => {
  const at = (index: number) => [8, 21, 26, 40, 56, 1, 32, 48][index] ?? index;
  const keys = [3, 12, 17, 24, 33, 38, 47];
  const byPlace = processes.toSorted((a, b) => at(processes.indexOf(a)) - at(processes.indexOf(b)));
  const ownerOf = (key: number) => byPlace.find((id) => at(processes.indexOf(id)) >= key) ?? byPlace[0];
  return {
    layout: {
      circle: Object.fromEntries(processes.map((id, index) => [id, at(index)])),
      size: 64,
      points: keys.map((key) => ({ at: key, text: key, color: ownerOf(key) })),
    },
    cards: cardsOf(world, (process) => {
      if (process.client) return clientCard(process, trace);
      const cells = keys.filter((key) => ownerOf(key) === process.id).map((key) => ({ text: key, color: process.id }));
      return { name: `Node ${at(process.lane)}`, role: '', rows: [{ label: 'keys', cells }] };
    }),
  };
});

export const followers = withScene((world) => ({
  pointers: world.processes.flatMap(({ id, snapshot }) => {
    const to = stateOf(raftProcess, snapshot)?.leader;
    return to == null ? [] : [{ from: id, to, label: 'leader' }];
  }),
}));

export const tree = withScene((_, { scenario: { processes } }) => ({
  layout: { rows: [processes.slice(0, 1), processes.slice(1, 3), processes.slice(3)] },
  pointers: processes.slice(1).map((from, index) => ({ from, to: processes[index >> 1] ?? from, label: 'parent' })),
}));

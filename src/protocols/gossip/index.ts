/** Epidemic dissemination of one rumor: by push, by pull, or by both. */

import { defineProtocol, kind, type ProtocolDefinition, readRuns } from '../toolkit.ts';
import { listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { knows, node } from './algorithm/node.ts';
import { options } from './algorithm/options.ts';
import { allLearn, diesOut, lastOne } from './claims/claims.ts';
import { controls } from './controls.ts';
import { curveChart, modesChart } from './figures/charts.ts';
import { scene } from './figures/scene.ts';
import rooms from './gossip.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const gossip: ProtocolDefinition = defineProtocol({
  id: 'gossip',
  title: 'Gossip',
  source: 'Demers et al. 1987; Pittel 1987; Karp et al. 2000',
  summary:
    'In each round, nodes pass a rumor to random other nodes. Twice as many nodes need only a round or two more.',
  scene,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  figures: [
    'scene',
    { id: 'curve', title: 'Who knows', scene: curveChart },
    { id: 'modes', title: 'Push and pull', scene: (_, run) => modesChart(run, gossip) },
  ],
  names: { S: 'Node' },
  processes: { usual: 8, min: 2 },
  kinds: {
    node: kind({
      machine: node,
      timers: ['round'],
      // The count of rounds is stored too, so that a restart does not repeat the same random choices.
      durable: ['learnedIn', 'round', 'repeats', 'hasStopped'],
      role: (state) => (state.hasStopped ? 'stopped' : knows(state) ? 'informed' : 'unaware'),
      facts: [
        'round',
        { field: 'learnedIn', label: 'learned in round' },
        { field: 'heardAgain', label: 'heard it again', of: 'repeats' },
      ],
    }),
  },
  messages,
  steps,
  options,
  listing,
  roles: { unaware: 'neutral', informed: 'leading', stopped: { says: 'has stopped', tone: 'following' } },
  atEnd: [allLearn],
  sometimes: [lastOne, diesOut],
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

/** Accidental corruption: a checksum, a range check and a majority of time servers, against accidents and not against malice. */

import { defineProtocol, kind, readRuns, timeText } from '../toolkit.ts';
import rooms from './accidental-corruption.rooms?raw';
import { accidents, behaviours, lie } from './algorithm/lies.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { type TimeState, timeProcess } from './algorithm/process.ts';
import { outvoted, rejected, rightCorrections, validAnswers, validTime, wrongTime } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene, sceneCaption } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

const asks = ({ servers }: TimeState) => servers.length > 0;

export const accidentalCorruption = defineProtocol({
  id: 'accidental-corruption',
  title: 'Accidental corruption',
  source: 'Kleppmann: Designing Data-Intensive Applications, ch. 8',
  summary:
    'A process asks several servers for the time. A checksum, a range check and a majority catch the wrong answers.',
  scene,
  sceneCaption,
  names: { S1: 'Client', S: 'Server' },
  processes: { usual: 6, min: 2, max: 8 },
  kinds: {
    process: kind({
      machine: timeProcess,
      timers: ['interval', 'timeout'],
      role: ({ servers, isCollecting }) => (servers.length === 0 ? 'server' : isCollecting ? 'collecting' : 'resting'),
      badge: ({ accepted }) => (accepted === undefined ? undefined : timeText(accepted)),
      facts: [
        { field: 'round' },
        { field: 'accepted', label: 'accepted', micros: 'accepted', unit: timeText, when: asks },
        { field: 'answers', label: 'answers', set: ({ offers }) => offers.map(({ server }) => server), when: asks },
      ],
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  tolerance,
  work,
  measures,
  waitsFor,
  options,
  readsClock: true,
  roles: { resting: 'following', collecting: { title: 'collects answers', tone: 'seeking' }, server: 'neutral' },
  behaviours,
  accidents,
  lie,
  always: [validTime, validAnswers, rightCorrections],
  sometimes: [rejected, outvoted, wrongTime],
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

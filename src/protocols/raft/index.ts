/** Raft (Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm”, extended version, 2014). */

import { defineProtocol, fail, kind, ok, readRuns } from '../toolkit.ts';
import { adminOffers, extensionsIn, ownOperations } from './algorithm/admin.ts';
import { raftClient } from './algorithm/client.ts';
import { extensionFlaws, extensionListing } from './algorithm/extension-listing.ts';
import { earlierWrites, parseInitial, whyImpossibleStart } from './algorithm/initial.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { termsOf } from './algorithm/log.ts';
import { raftProcess } from './algorithm/machine.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { FEWEST_VOTERS, persistent } from './algorithm/state.ts';
import { serverClaims } from './claims/claims.ts';
import { converges, linearizable, readsInOrder } from './claims/reads.ts';
import { raftSituations } from './claims/situations.ts';
import { controls } from './controls.ts';
import { facts, roleOf, votesOf } from './figures/describe.ts';
import { logsScene } from './figures/logs-scene.ts';
import { heldCaption, scene, sceneCaption } from './figures/scene.ts';
import rooms from './raft.rooms?raw';
import { waitForBoundVoters } from './story/bound-voters.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tellPitfalls } from './story/tell-pitfalls.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';
import * as strings from './strings.ts';

export const raft = defineProtocol({
  id: 'raft',
  title: 'Raft',
  source: 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), 2014',
  summary: 'Leader election and a replicated log: servers agree on one order of commands, even if a minority crashes.',
  figures: [
    'scene',
    { id: 'logs', title: 'Logs', scene: logsScene },
    { id: 'reads', title: 'Reads', caption: () => strings.readsCaption },
    'history',
  ],
  scene,
  processes: { usual: 5, min: FEWEST_VOTERS },
  clients: 1,
  initialKinds: { votedFor: 'process', log: 'list' },
  kinds: {
    server: kind({
      machine: raftProcess,
      storedValue: ({ state }, key) => state.values.get(key),
      durable: persistent,
      initial: parseInitial,
      initialHelp: {
        term: 'a whole number; at least, and by default, the last term in the log',
        votedFor: 'a process, or null',
        log: 'the terms of up to 1000 entries, which never fall: 1,1,2',
      },
      initialOf: ({ term, votedFor, log }) => ({ term, votedFor, log: termsOf(log) }),
      fields: ['commitIndex', 'lastApplied'],
      epoch: { name: 'term', title: strings.term, of: ({ term }) => term },
      role: roleOf,
      facts,
      votes: (state, role) =>
        ['pre-candidate', 'candidate', 'leader'].includes(role) ? votesOf(state, role === 'leader') : undefined,
      extensionTimers: ['checkQuorum', 'snapshotWritten', 'catchUp', 'transferTimeout'],
    }),
    client: raftClient,
  },
  messages,
  steps,
  tell: (at) => tellPitfalls(at) ?? tell(at),
  sceneCaption,
  heldCaption,
  outcome,
  work,
  measures,
  waitsFor: (process, world, run) => waitForBoundVoters(process, world, run) ?? waitsFor(process, world, run),
  tolerance,
  whyImpossibleStart,
  earlierWrites,
  options,
  operations: ['read', 'write', 'cas', 'append'],
  ownOperations,
  controls,
  adminOffers,
  extensionsIn,
  roles: {
    follower: { title: 'follower', tone: 'following' },
    candidate: { title: 'candidate', tone: 'seeking' },
    leader: { title: 'leader', tone: 'leading' },
    'pre-candidate': { title: 'pre-candidate', tone: 'seeking' },
    learner: { title: 'learner', tone: 'neutral' },
    'non-member': { title: 'outside', says: 'is outside the cluster', tone: 'neutral' },
  },
  readsClock: true,
  withoutTime: (scenario) => {
    const { reads } = scenario.options;
    if (reads === 'lease') return fail('Reads by lease depend on clocks, and here time is left aside');
    const isLoyal = extensionsIn(scenario).some((one) => ['preVote', 'checkQuorum', 'membership'].includes(one));
    const notes = [
      reads === 'any-follower' && 'The seed decides which server a client reads from.',
      isLoyal && 'A server counts as hearing its leader until its own election timer runs out.',
    ];
    return ok(notes.filter(Boolean).join(' '));
  },
  claims: [...serverClaims, linearizable, readsInOrder, converges],
  sometimes: raftSituations,
  listing: [...listing, ...extensionListing],
  flaws: [...flaws, ...extensionFlaws],
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

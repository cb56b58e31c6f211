/** Raft (Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm”, extended version, 2014). */

import { defineProtocol } from '../../core/sim/define/define-protocol.ts';
import { readRuns } from '../../core/sim/define/runs.ts';
import { extensionFlaws, extensionListing } from './algorithm/extension-listing.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { serverClaims } from './claims/claims.ts';
import { converges, linearizable, readsInOrder } from './claims/reads.ts';
import { basicRaft } from './definition.ts';
import { logsScene } from './figures/logs-scene.ts';
import { waitForBoundVoters } from './story/bound-voters.ts';
import { tell } from './story/tell.ts';
import { tellPitfalls } from './story/tell-pitfalls.ts';
import { waitsFor } from './story/work.ts';
import * as strings from './strings.ts';

export const raft = defineProtocol({
  ...basicRaft,
  figures: [
    'scene',
    { id: 'logs', title: 'Logs', scene: logsScene, formerly: ['entries'] },
    { id: 'reads', title: 'Reads', caption: () => strings.readsCaption },
    'history',
  ],
  claims: [...serverClaims, linearizable, readsInOrder, converges],
  listing: [...listing, ...extensionListing],
  flaws: [...flaws, ...extensionFlaws],
  tell: (at) => tellPitfalls(at) ?? tell(at),
  waitsFor: (process, world, run) => waitForBoundVoters(process, world, run) ?? waitsFor(process, world, run),
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

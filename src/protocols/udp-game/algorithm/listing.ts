/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { dropsOthers, isNewer } from './player.ts';
import { inputCounts, keepsNumber, SOURCE } from './server.ts';

export const listing = [
  section('When the server’s tick ends', 'It moves the players, and sends each a numbered snapshot of the whole game.'),
  section(
    'When a player gets a snapshot',
    offer(isNewer, { leftOut: 'true' }),
    'If so, the player shows it. It never asks for a missing snapshot.',
    offer(dropsOthers, { leftOut: 'false' }),
  ),
  section(
    'When the server gets an input',
    offer(inputCounts, { leftOut: 'true' }),
    'If so, it sets the player’s direction.',
  ),
  section('When the server crashes', offer(keepsNumber, { leftOut: 'false' })),
];

export const flaws = defineFlaws([
  {
    id: 'show-what-arrives',
    title: 'Show every snapshot that arrives',
    rule: 'A snapshot that is older than the one on the screen is dropped.',
    source: SOURCE,
    changes: { 'drops-others': 'false' },
    breaks: ['never-back'],
  },
  {
    id: 'wait-for-each',
    title: 'Wait for every snapshot',
    rule: 'A player does not wait for a missing snapshot: a newer one takes its place.',
    source: SOURCE,
    changes: { 'is-newer': 'snapshot = shown + 1 or shown = 0' },
    breaks: ['goes-on'],
  },
]);

/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { hasLock, looksAgain, seeksGuid } from './lock.ts';
import { PAPER } from './options.ts';
import { isUpToDate } from './server.ts';
import { pingInterval } from './session.ts';

export const listing = [
  section(
    'When a client wants the lock',
    'It creates a node with the next number, and lists all nodes.',
    offer(seeksGuid, { leftOut: 'false' }),
    offer(hasLock, { leftOut: 'true', guards: ['isLowest', 'isQueued'] }),
    'Otherwise it watches the node before its own, and sleeps.',
  ),
  section('When the watched node is deleted', offer(looksAgain, { leftOut: 'false', guards: ['skipsCheck'] })),
  section('When the holder is done', 'It deletes its node.'),
  section(
    'While a session is open',
    offer(pingInterval, { mistakes: { 'Use up the whole timeout': 'timeout' } }),
    'If the leader hears nothing for the timeout, it ends the session. That deletes the session’s nodes.',
  ),
  section('When a client changes server', offer(isUpToDate, { leftOut: 'true' })),
];

export const flaws = defineFlaws([
  {
    id: 'no-second-look',
    title: 'No check after waking',
    rule: 'After a notification, a client lists the nodes again to see whether its own is the lowest.',
    source: `${PAPER}, §2.4`,
    changes: { 'looks-again': 'false' },
    breaks: ['one-holder'],
  },
  {
    id: 'no-guid',
    title: 'Repeat a create blindly',
    rule: 'If a create gets no reply, the client looks for a node with its unique id (GUID) before it creates another.',
    source: 'ZooKeeper Recipes and Solutions, Locks',
    changes: { 'seeks-guid': 'false' },
    breaks: ['lock-granted'],
  },
  {
    id: 'no-zxid-check',
    title: 'No zxid check',
    rule: 'A server refuses a client that has seen more updates (a higher zxid) than the server has.',
    source: `${PAPER}, §4.4`,
    changes: { 'up-to-date': 'zxid >= session' },
    breaks: ['reads-in-order'],
  },
]);

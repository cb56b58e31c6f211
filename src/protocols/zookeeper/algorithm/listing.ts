/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { hasLock, looksAgain, seeksGuid } from './lock.ts';
import { PAPER } from './options.ts';
import { isUpToDate } from './server.ts';
import { pingInterval } from './session.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Every server has a copy of small data items, the nodes (znodes). The servers elect one of them as the leader.',
    'A client opens a session, and talks to one server at a time. An ephemeral node lasts only as long as its creator’s session.',
  ),
  section(
    'When a server gets an update: a write, create or delete',
    'It passes the update to the leader, which puts all updates in one order. An update’s number in that order is its zxid.',
    'An update is committed once a majority has stored it. Every server applies the committed updates in that order.',
    'The requests of one client take effect in the order in which it sent them.',
  ),
  section(
    'When a server gets a read',
    'It answers from its own copy, which may lack the latest updates. A client that needs those calls sync first, so that its server catches up with the leader.',
    'A sync asks no majority. If the leader has been replaced and does not know it yet, the next read can still be stale.',
    'A read can leave a watch: the server then notifies the client once, when that node is deleted.',
  ),
  section(
    'When a client wants the lock',
    'It creates an ephemeral node, to which the servers give the next number. Then it lists all nodes of the lock.',
    offer(seeksGuid, { leftOut: 'false' }),
    offer(hasLock, { leftOut: 'true', guards: ['isLowest', 'isQueued'] }),
    'Otherwise it watches the node before its own, and sleeps.',
  ),
  section('When the watched node is deleted', offer(looksAgain, { leftOut: 'false', guards: ['skipsCheck'] })),
  section('When the holder is done', 'It deletes its node.'),
  section(
    'While a session is open',
    offer(pingInterval, { mistakes: { 'Use up the whole timeout': 'timeout' } }),
    'If the leader hears nothing for the timeout, it ends the session. That deletes the session’s ephemeral nodes.',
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

/** Sentences about the queue: who joins it, who wakes, and who has the lock. */
import { say } from '#say';
import { isForced } from '../../common/past-events.ts';
import type { AtStep, FocusSpec, ProcessId, Telling, World } from '../../toolkit.ts';
import { joined, lengthText, listOf } from '../../toolkit.ts';
import { hasLock, looksAgain } from '../algorithm/lock.ts';
import { type Expiry, type Grant, lastStep, type Node, type Reply, type Watch } from '../algorithm/messages.ts';
import { hasExpired } from '../algorithm/tree.ts';
import { knownNodes } from './outcome.ts';
import { believesItHolds, clientIn, clientsIn, newestTree } from './overview.ts';

export const LAST_MESSAGE: FocusSpec = { chain: 1, effects: false };

export function ofWatch({ who, event, detail: { node, own, orphan }, past }: AtStep<Watch>): Telling {
  const before = lastStep('watch', past, ({ id, process }) => process === who && id < event.id)?.detail;
  const now = say`watches ${node}`;
  const sleep = { rule: hasLock, focus: { chain: 0 } };
  if (before?.own === own) {
    const text = say`${who} checks the queue, but ${own} is still not the lowest. ${who} <now>${now}</now> and sleeps again.`;
    return { ...sleep, text, title: `${who} sleeps again`, why: say`Its node ${own} is still not the lowest.` };
  }
  if (orphan !== null && own !== null) return ofOrphan(who, orphan, own);
  const text = say`${who} gets ${own}, which is not the lowest. ${who} <now>${now}</now> and sleeps until that node is deleted.`;
  return { ...sleep, text, title: `${who} waits`, why: say`Its node ${own} is not the lowest.` };
}

function ofOrphan(who: ProcessId, orphan: string, own: string): Telling {
  const replyFor = (node: string) => ({
    type: 'Reply',
    to: who,
    where: ({ answer }: Reply) => answer.type === 'created' && answer.node === node,
  });
  return {
    text: say`${who} <fault>never heard that ${orphan} was created</fault>, reconnected, asked again and <now>got ${own}</now>. Now ${who}’s own ${orphan} blocks the queue.`,
    title: 'An unknown node blocks',
    weight: 'harm',
    rule: hasLock,
    focus: { chain: 0, effects: false, also: [replyFor(orphan), replyFor(own)], fault: replyFor(orphan) },
  };
}

export function ofExpiry({ who, detail: { client, session, nodes }, world, past }: AtStep<Expiry>): Telling {
  const timeout = lastStep('time-out', past, ({ detail }) => detail.session === session);
  const isEarly = timeout !== undefined && isForced(past, timeout.id);
  const isCurrent = clientIn(world(), client)?.session === session;
  const silence = isCurrent ? say`No heartbeat from ${client}` : say`No heartbeat for an old session of ${client}`;
  const fault = isEarly ? say`${client}’s session timeout was cut short` : silence;
  const [only, other] = nodes;
  const isUnknown = only !== undefined && other === undefined && !isEarly && !knownNodes(past).has(only);
  const limit = clientIn(world(), client)?.options.sessionTimeout;
  const within = limit === undefined ? 'in time' : say`within the session timeout of ${lengthText(limit)}`;
  return {
    text: isUnknown
      ? say`<fault>${fault}</fault> reached the leader in time. The session’s end deletes ${only}, which ${client} did not know of, so it no longer blocks the queue.`
      : say`<fault>${fault}</fault>${isEarly ? '' : say` reached the leader ${within}`}. ${who} ends the session${nodes.length > 0 ? say`, which deletes ${listOf(nodes)}` : ''}.`,
    title: `${client}’s session expires`,
    weight: nodes.length > 0 ? 'key' : isCurrent ? 'turn' : 'detail',
    focus: { chain: 0, effects: false, missing: isEarly ? undefined : noHeartbeat(client, who, world()) },
  };
}

/** Drawn only for a client that has stopped. */
function noHeartbeat(from: ProcessId, to: ProcessId, world: World): FocusSpec['missing'] {
  const hasStopped = clientIn(world, from)?.status !== 'up';
  return hasStopped ? { type: 'Ping', from, to, since: world.at, words: 'no heartbeat' } : undefined;
}

export function ofWake({ who, detail: { node }, world, past }: AtStep<Node>): Telling {
  const living = clientsIn(world()).filter(({ status }) => status !== 'crashed');
  const hasWoken = (id: ProcessId) => lastStep('wake', past, ({ process }) => process === id)?.detail.node === node;
  const awake = living.map(({ id }) => id).filter(hasWoken);
  const focus = { ...LAST_MESSAGE, also: [{ type: 'Notify', to: awake, where: (one: Node) => one.node === node }] };
  if (awake.length > 1) {
    const next = newestTree(world()).queue[0]?.client;
    const text = joined([
      say`The herd effect: <now>${listOf(awake)} wake up</now>, because each watched ${node}.`,
      next && say`Only ${next} is next.`,
    ]);
    return { text, title: 'A herd wakes', weight: 'key', focus };
  }
  const expiry = lastStep('expire', past, ({ detail }) => detail.nodes.includes(node));
  const others = living.filter(({ id }) => id !== who);
  const isOnly = others.some(({ phase }) => phase === 'waiting') && others.every(({ watched }) => watched !== node);
  const fault = expiry && say`${expiry.detail.client}’s session has expired`;
  const now = say`${isOnly ? 'only ' : ''}${who} wakes up`;
  return {
    text: say`${fault ? say`<fault>${fault}</fault>, so ${node} is deleted` : say`The node ${node} is deleted`}. ${isOnly ? 'Only ' : ''}${who} watched it, so <now>${now}</now>.`,
    title: `${isOnly ? 'Only ' : ''}${who} wakes`,
    weight: isOnly ? 'key' : 'detail',
    focus: { ...focus, key: 'Notify', missing: expiry && noHeartbeat(expiry.detail.client, expiry.process, world()) },
  };
}

export function ofAcquire(at: AtStep<Grant>): Telling {
  const { who, detail, decided } = at;
  const harm = ofConflict(at);
  if (harm !== undefined) return { weight: 'harm', focus: LAST_MESSAGE, ...harm };
  const settled = say`${who} ${detail.isAgain ? 'still ' : ''}has the lock`;
  return {
    text: decided(looksAgain)?.departs
      ? say`The watched node is gone. Without checking the queue, <settled>${settled}</settled>.`
      : say`${who} ${detail.isAgain ? say`has kept the session, and ` : ''}checks the queue. Its own ${detail.node} is the lowest node, so <settled>${settled}</settled>.`,
    plain: say`${who} takes the lock with ${detail.node}.`,
    title: settled,
    weight: detail.isAgain ? 'key' : 'turn',
    rule: hasLock,
    focus: { ...LAST_MESSAGE, settled: { type: 'Reply', to: who } },
  };
}

function ofConflict({ who, detail, world, past, decided }: AtStep<Grant>): Telling | undefined {
  if (hasExpired(newestTree(world()), who, detail.session)) {
    const text = say`${who} takes the lock on outdated news: the session has expired, and ${detail.node} is deleted.`;
    return { text, title: 'An outdated grant' };
  }
  const rival = clientsIn(world()).find((one) => one.id !== who && believesItHolds(one));
  if (rival === undefined) return undefined;
  const expiry = lastStep('expire', past, (one) => one.detail.session === rival.session);
  if (expiry !== undefined) {
    const cause = rival.status === 'paused' ? say`pause outlasts the session` : 'session has expired';
    const text = say`${rival.id}’s ${cause}, and now <settled>${who} has the lock</settled>. <fault>${rival.id} has not heard of the expiry</fault>, so both believe that they hold it.`;
    const missing = noHeartbeat(rival.id, expiry.process, world());
    const focus = { ...LAST_MESSAGE, key: 'Reply', missing, settled: { type: 'Reply', to: who } };
    return { text, title: 'Two believe they hold it', rule: hasLock, focus };
  }
  if (!decided(looksAgain)?.departs) return undefined;
  const now = say`${lastStep('wake', past)?.detail.node} is gone`;
  const text = say`${who} hears that <now>${now}</now>, and <fault>takes the lock without checking the queue</fault>. But <settled>${rival.id} still has it</settled>.`;
  return { text, title: 'Two holders' };
}

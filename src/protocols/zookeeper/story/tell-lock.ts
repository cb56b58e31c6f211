/** Sentences about the queue: who joins it, who wakes, and who has the lock. */
import { listOf } from '../../../core/base/words.ts';
import type {
  Fault,
  FocusSpec,
  FoundStep,
  ProcessId,
  RunSoFar,
  Telling,
  Trace,
  World,
} from '../../../core/sim/define.ts';
import { isForced, triggerOf } from '../../common/past-events.ts';
import { type Expiry, type Grant, type Reply, stepsIn, type Watch } from '../algorithm/messages.ts';
import { hasExpired } from '../algorithm/tree.ts';
import { believesItHolds, clientIn, clientsIn, newestTree } from './overview.ts';

export const LAST_MESSAGE: FocusSpec = { chain: 1, effects: false };
/** How far back a sentence looks for steps about the same node. */
const RECENT = { latest: 32 };

export function ofWatch({ id, at, process: who, detail }: FoundStep<Watch>, trace: Trace): Telling {
  const { node, own, owner, orphan } = detail;
  const before = stepsIn('watch', trace, { process: who, latest: 1, events: id })[0]?.detail;
  if (orphan !== null && own !== null && before?.own !== own) return ofOrphan(who, orphan, own);
  const now = `watches ${node}`;
  const focus: FocusSpec = { chain: 0 };
  if (before?.own !== own)
    return {
      text: `${who} gets ${own}, which is not the lowest. ${who} ${now}${owner === who ? ', left by an earlier session,' : ''} and sleeps until that node is deleted.`,
      title: `${who} waits`,
      phrases: { now },
      focus,
    };
  if (before.node === node)
    return {
      text: `A watch belongs to one connection, so ${who} sets the watch on ${node} again.`,
      title: 'The watch is set again',
      focus,
    };
  const winner = stepsIn('acquire', trace, { latest: 1 }).find((one) => one.at === at)?.process;
  return {
    text: `${winner ? `${winner} has the lock. ` : ''}${who} checks the queue, but ${own} is still not the lowest. ${who} ${now} and sleeps again.`,
    title: `${who} sleeps again`,
    phrases: { now },
    focus,
  };
}

function ofOrphan(who: ProcessId, orphan: string, own: string): Telling {
  const replyFor = (node: string) => ({
    type: 'Reply',
    to: who,
    where: ({ answer }: Reply) => answer.type === 'created' && answer.node === node,
  });
  const phrases = { fault: `never heard that ${orphan} was created`, now: `got ${own}` };
  return {
    text: `${who} ${phrases.fault}, reconnected, asked again and ${phrases.now}. Now ${who}’s own ${orphan} blocks the queue.`,
    title: 'An unknown node blocks',
    weight: 'harm',
    phrases,
    focus: { chain: 0, effects: false, also: [replyFor(orphan), replyFor(own)], fault: replyFor(orphan) },
  };
}

export function isTriggerAt(process: ProcessId): (fault: Fault) => boolean {
  return (fault) => fault.kind === 'trigger' && fault.process === process;
}

export function ofExpiry(
  { process: leader, detail: { client, session, nodes } }: FoundStep<Expiry>,
  world: World,
  { trace }: RunSoFar,
): Telling {
  const timeout = stepsIn('time-out', trace, RECENT).findLast(({ detail }) => detail.session === session);
  const isEarly = timeout !== undefined && isForced(trace, timeout.id);
  const isCurrent = clientIn(world, client)?.session === session;
  const silence = isCurrent ? `No heartbeat from ${client}` : `No heartbeat for an old session of ${client}`;
  const fault = isEarly ? `${client}’s session timeout was cut short` : silence;
  return {
    text: `${fault}${isEarly ? '' : ' reached the leader in time'}. ${leader} ends the session${nodes.length > 0 ? `, which deletes ${listOf(nodes)}` : ''}.`,
    title: `${client}’s session expires`,
    weight: nodes.length > 0 ? 'key' : isCurrent ? 'turn' : 'detail',
    phrases: { fault },
    focus: { chain: 0, effects: false, missing: isEarly ? undefined : noHeartbeat(client, leader, world) },
  };
}

/** Drawn only for a client that has stopped. */
function noHeartbeat(from: ProcessId, to: ProcessId, world: World): FocusSpec['missing'] {
  return clientIn(world, from)?.status === 'up'
    ? undefined
    : { type: 'Ping', from, to, since: world.at, words: 'no heartbeat' };
}

export function ofWake(who: ProcessId, node: string, world: World, trace: Trace): Telling {
  const woken = stepsIn('wake', trace, RECENT).filter(({ detail }) => detail.node === node);
  const living = clientsIn(world).filter(({ status }) => status !== 'crashed');
  const awake = living.map(({ id }) => id).filter((id) => woken.some(({ process }) => process === id));
  const others = living.filter(({ id }) => id !== who);
  const focus = {
    ...LAST_MESSAGE,
    also: [{ type: 'Notify', to: awake, where: (one: { node: string }) => one.node === node }],
  };
  if (awake.length > 1) {
    const now = `${listOf(awake)} wake up`;
    const next = newestTree(world).queue[0]?.client;
    return {
      text: `The herd effect: ${now}, because each watched ${node}.${next ? ` Only ${next} is next.` : ''}`,
      title: 'A herd wakes',
      weight: 'key',
      phrases: { now },
      focus,
    };
  }
  const expiry = stepsIn('expire', trace, RECENT).findLast(({ detail }) => detail.nodes.includes(node));
  const isOnly = others.some(({ phase }) => phase === 'waiting') && others.every(({ watched }) => watched !== node);
  const fault = expiry && `${expiry.detail.client}’s session has expired`;
  const now = `${isOnly ? 'only ' : ''}${who} wakes up`;
  return {
    text: `${fault ? `${fault}, so ${node} is deleted` : `The node ${node} is deleted`}. ${isOnly ? 'Only ' : ''}${who} watched it, so ${now}.`,
    title: `${isOnly ? 'Only ' : ''}${who} wakes`,
    weight: isOnly ? 'key' : 'detail',
    phrases: fault ? { now, fault } : { now },
    focus: { ...focus, key: 'Notify', missing: expiry && noHeartbeat(expiry.detail.client, expiry.process, world) },
  };
}

export function ofAcquire(step: FoundStep<Grant>, world: World, trace: Trace): Telling {
  const { process: who, detail } = step;
  const { node, isAgain } = detail;
  const trigger = triggerOf(trace, step.id);
  const isBlind = trigger?.kind === 'receive' && trigger.type === 'Notify';
  const harm = ofConflict(step, isBlind, world, trace);
  if (harm !== undefined) return { weight: 'harm', focus: LAST_MESSAGE, ...harm };
  const settled = `${who} ${isAgain ? 'still ' : ''}has the lock`;
  const hasWaited = stepsIn('watch', trace, { process: who, latest: 1 })[0]?.detail.own === node;
  const reason =
    isAgain || hasWaited
      ? `${who} ${isAgain ? 'has kept the session, and ' : ''}checks the queue again: ${node} is the lowest node`
      : `${who} has added ${node} to the queue. It is the lowest node`;
  return {
    text: isBlind ? `The watched node is gone. Without checking the queue, ${settled}.` : `${reason}, so ${settled}.`,
    title: settled,
    weight: isAgain ? 'key' : 'turn',
    phrases: { settled },
    focus: { ...LAST_MESSAGE, settled: { type: 'Reply', to: who } },
  };
}

function ofConflict(
  { process: who, detail }: FoundStep<Grant>,
  isBlind: boolean,
  world: World,
  trace: Trace,
): Telling | undefined {
  const tree = newestTree(world);
  if (hasExpired(tree, who, detail.session))
    return {
      text: `${who} takes the lock on outdated news: the session has expired, and ${detail.node} is deleted.`,
      title: 'An outdated grant',
    };
  const rival = clientsIn(world).find((one) => one.id !== who && believesItHolds(one));
  if (rival === undefined) return undefined;
  const expiry = stepsIn('expire', trace, RECENT).findLast((one) => one.detail.session === rival.session);
  if (expiry !== undefined) {
    const phrases = { settled: `${who} has the lock`, fault: `${rival.id} has not heard of the expiry` };
    return {
      text: `${rival.id}${rival.status === 'paused' ? '’s pause outlasts the session' : '’s session has expired'}, and now ${phrases.settled}. ${phrases.fault}, so both believe that they hold it.`,
      title: 'Two believe they hold it',
      phrases,
      focus: {
        ...LAST_MESSAGE,
        key: 'Reply',
        missing: noHeartbeat(rival.id, expiry.process, world),
        settled: { type: 'Reply', to: who },
      },
    };
  }
  if (!isBlind) return undefined;
  const now = `${stepsIn('wake', trace, { latest: 1 })[0]?.detail.node} is gone`;
  const phrases = { now, fault: 'takes the lock without checking the queue', settled: `${rival.id} still has it` };
  return {
    text: `${who} hears that ${now}, and ${phrases.fault}. But ${phrases.settled}.`,
    title: 'Two holders',
    phrases,
  };
}

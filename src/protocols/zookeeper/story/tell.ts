/** The sentence of the moment. Of the replication, it tells only a change of leader. */
import { unreachable } from '../../../core/base/assert.ts';
import { abridged, count } from '../../../core/base/words.ts';
import type { FoundStep, RunSoFar, Scenario, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { isCausedByTimer, isForced, triggerOf } from '../../common/past-events.ts';
import {
  type Access,
  type Call,
  callText,
  type Disconnection,
  entryText,
  LONGEST_ENTRY,
  payloadAt,
  type Request,
  type SessionRef,
  stepOf,
  stepsIn,
} from '../algorithm/messages.ts';
import { dataOf, hasExpired, hasNode } from '../algorithm/tree.ts';
import { clientIn, isOrphan, newestTree } from './overview.ts';
import { isTriggerAt, LAST_MESSAGE, ofAcquire, ofExpiry, ofWake, ofWatch } from './tell-lock.ts';

const NO_MESSAGES = { chain: 0, effects: false };

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  const { process: who = '' } = event;
  const run = { scenario, trace };
  if (event.kind === 'lost') return ofLostReply(trace.cause(event.id), trace);
  if (event.kind === 'crash' || event.kind === 'pause') return ofStop(event, world());
  if (event.kind === 'resume' && scenario.clients.includes(who)) return { text: `${who} runs again.` };
  if (event.kind === 'send') return ofRequest(event, trace);
  if (event.kind === 'step' && event.name === 'role') return ofRole(event, run);
  // An answer is told by the step just before it.
  const step = stepOf(event.kind === 'respond' ? trace.seen(event.id - 1) : event);
  switch (step?.name) {
    case 'watch':
      return ofWatch(step, trace);
    case 'wake':
      return ofWake(who, step.detail.node, world(), trace);
    case 'acquire':
      return ofAcquire(step, world(), trace);
    case 'expire':
      return isReplay(step, trace) ? undefined : ofExpiry(step, world(), run);
    case 'time-out':
      return ofTimeout(step, world(), run);
    case 'create':
      if (isReplay(step, trace)) return undefined;
      return {
        text: `${who} adds ${step.detail.node} to the queue for ${step.detail.client}. The node is ephemeral: it ends with the session.`,
        title: 'A node is created',
        weight: 'detail',
        focus: { chain: 0 },
      };
    case 'release':
      return {
        text: `${who} is done with the lock, and asks ZooKeeper to delete ${step.detail.node}.`,
        title: 'The holder is done',
      };
    case 'recover':
      return {
        text: `${who} lists the nodes and recognizes ${step.detail.node} by the unique id in its name, so no second node is needed.`,
        title: 'The node is found',
        weight: 'key',
        focus: LAST_MESSAGE,
      };
    case 'disconnect':
      return { focus: LAST_MESSAGE, ...ofDisconnect(step, world, run) };
    case 'reconnect':
      return ofSecondCreate(who, world()) ?? ofReconnect(who, step.detail.server, step.detail.lag);
    case 'read':
      return ofRead(step, world(), trace);
    case 'written':
      return ofWritten(step, trace);
    case 'synced':
      return {
        text: `${who}’s sync returns: ${step.detail.server} has every update that was committed before it.`,
        title: 'Sync returns',
        focus: LAST_MESSAGE,
      };
    case 'give-up':
      return ofGiveUp(who);
    case 'step-down':
      return {
        text: `${who} has heard from no majority since its last check, so it stops leading and serving clients.`,
        title: 'The leader steps down',
        focus: NO_MESSAGES,
      };
    default:
      return undefined;
  }
}

function ofWritten(step: FoundStep<Access>, trace: Trace): Telling {
  const { process: who, detail } = step;
  return {
    text: `${who} has written ${entryText(detail)}${lockNote(step, trace)}: a majority of the servers has stored it.`,
    title: `${who} writes`,
    focus: { ...LAST_MESSAGE, also: [requestOf(who, 'setData', detail.server)] },
  };
}

/** ZooKeeper refuses the updates of an expired session, so a write that began under the lock also took effect under it. */
function lockNote({ id, process, detail }: FoundStep<Access>, trace: Trace): string {
  const before = { process, latest: 1, events: id };
  const [grant] = stepsIn('acquire', trace, before);
  if (grant === undefined) return '';
  const isReleased = stepsIn('release', trace, before).some((one) => one.id > grant.id);
  return isReleased || grant.detail.session !== detail.session ? ' without the lock' : ' while holding the lock';
}

function ofGiveUp(who: string): Telling {
  return {
    text: `${who} learns that the session has expired, and that the lock is lost. So ${who} does not repeat the unanswered operation.`,
    title: `${who} hears of the expiry`,
    weight: 'key',
    focus: LAST_MESSAGE,
  };
}

function ofRole(
  { id, process: who = '', detail: { role, term } }: Extract<TraceEvent, { kind: 'step' }>,
  { scenario: { processes }, trace }: RunSoFar,
): Telling | undefined {
  const trigger = triggerOf(trace, id);
  if (role === 'follower' && trigger?.kind === 'receive' && trigger.type === 'AppendEntries')
    return {
      text: `${who} hears from a leader, and follows it.`,
      title: `${who} follows a leader`,
      focus: LAST_MESSAGE,
    };
  if (role === 'pre-candidate' && term !== 0)
    return {
      text: `${who} stops waiting for a leader, and asks for an election. Without a leader it serves no clients.`,
      title: 'A server has no leader',
      focus: NO_MESSAGES,
    };
  if (role !== 'leader' || (term === 1 && who === processes[0])) return undefined;
  return {
    text: `${who} is elected leader. A new leader gives every open session a full timeout.`,
    title: `${who} leads`,
    focus: NO_MESSAGES,
  };
}

function ofTimeout(step: FoundStep<SessionRef>, world: World, run: RunSoFar): Telling | undefined {
  const cause = tellOddTimeout(step, world, run);
  if (cause === undefined) return undefined;
  return {
    text: `${cause} It asks the other servers to end ${step.detail.client}’s session.`,
    title: 'A session times out',
    covers: isTriggerAt(step.process),
    focus: NO_MESSAGES,
  };
}

function ofLostReply(send: number, trace: Trace): Telling | undefined {
  const answer = payloadAt('Reply', trace, send)?.answer;
  if (answer?.type !== 'created') return undefined;
  const fault = 'the reply is lost';
  return { text: `The node ${answer.node} was created, but ${fault}.`, title: 'A reply is lost', phrases: { fault } };
}

/** A new leader may apply a transaction that an earlier leader has applied. */
function isReplay(
  { name, at, detail }: FoundStep<{ readonly zxid: number }> & { readonly name: 'create' | 'expire' },
  trace: Trace,
): boolean {
  return stepsIn(name, trace, { latest: 1, events: trace.countAt(at - 1) }).some(
    (one) => one.detail.zxid >= detail.zxid,
  );
}

function requestOf(from: string, type: Call['type'], to: string) {
  return { type: 'Request', from, to, where: ({ call }: Request) => call.type === type };
}

function ofStop({ kind, process: who = '' }: TraceEvent, world: World): Telling | undefined {
  const client = clientIn(world, who);
  if (!client?.node || !hasNode(newestTree(world), client.node)) return undefined;
  const fault = `${who} ${kind === 'crash' ? 'crashes' : 'is paused'}`;
  return {
    text: `${fault}${client.phase === 'holding' ? ' while holding the lock' : ''}, and the heartbeats stop. The node ${client.node} is still in the queue.`,
    phrases: { fault },
  };
}

function ofRequest({ id, process: who }: TraceEvent, trace: Trace): Telling | undefined {
  const request = payloadAt('Request', trace, id);
  if (request === undefined || !isCausedByTimer(trace, id, 'ping')) return undefined;
  const call = `“${callText(request.call)}”`;
  return {
    text:
      request.call.type === 'create'
        ? `${who} has no reply to the ${call} sent on the current connection, and sends a copy. Both have the same number, so they count once.`
        : `${who} has no reply to ${call}, so it is sent again.`,
    title: 'A request is repeated',
  };
}

function ofSecondCreate(who: string, world: World): Telling | undefined {
  const client = clientIn(world, who);
  if (client?.pending?.type !== 'create') return undefined;
  const orphan = newestTree(world).queue.find((node) => isOrphan(node, [client]));
  if (orphan === undefined) return undefined;
  return {
    text: `${who} reconnects at ${client.server} and, unaware of ${orphan.name}, asks for a node again. On a new connection, that is a new request.`,
    title: `${who} asks again`,
    weight: 'key',
    focus: { chain: 1 },
  };
}

function ofReconnect(who: string, server: string, lag: number): Telling {
  const focus = { chain: 2, effects: false };
  if (lag === 0) return { text: `${who} continues the same session at ${server}.`, title: `${who} reconnects`, focus };
  return {
    text: `${server} accepts ${who}, although it lacks ${count(lag, 'update')} that ${who} has seen.`,
    title: 'A lagging server accepts',
    weight: 'key',
    focus,
  };
}

function ofDisconnect(step: FoundStep<Disconnection>, world: () => World, run: RunSoFar): Telling {
  const { process: who, detail } = step;
  const { server, reason, wasHolder } = detail;
  const reaction = `${who} tries the next server${wasHolder ? ', and does not use the lock meanwhile' : ''}`;
  switch (reason) {
    case 'session expired':
      return {
        text: `${who} learns from ${server} that the session has expired${wasHolder ? ', and that the lock is lost' : ''}.`,
        title: `${who} hears of the expiry`,
        weight: wasHolder ? 'key' : 'turn',
      };
    case 'server is behind':
      return {
        text: `${server} lacks updates that ${who} has seen, so it refuses the connection.`,
        title: 'A lagging server refuses',
        weight: 'key',
        focus: { chain: 2 },
      };
    case 'no leader':
      return {
        text: `${server} is not up to date with a leader, so it serves no clients. ${reaction}.`,
        title: 'A client is sent away',
      };
    case 'connection reset': {
      const isOver = hasExpired(newestTree(world()), who, clientIn(world(), who)?.session ?? null);
      return {
        text: `${isOver ? 'The session has expired, and ' : ''}${server} has dropped the connection. ${reaction}.`,
        title: 'A connection is reset',
      };
    }
    case 'no answer':
      return {
        text: `${who} gets no answer from ${server} in time, and tries the next server.`,
        title: `${who} cannot connect`,
        focus: { chain: 0 },
      };
    case 'silence':
      return {
        text: `${isForced(run.trace, step.id) ? `${who}’s wait for ${server} is cut short` : `${who} has heard nothing from ${server} for too long`}. ${reaction}.`,
        covers: isTriggerAt(who),
        title: `${who} changes server`,
        weight: wasHolder ? 'key' : 'turn',
        focus: { chain: 0 },
      };
    default:
      return unreachable(reason);
  }
}

function ofRead({ process: who, detail }: FoundStep<Access>, world: World, trace: Trace): Telling {
  const { key, server, session, version } = detail;
  const newer = (name: 'written' | 'read') =>
    stepsIn(name, trace, { process: who, latest: 4 }).findLast(
      ({ detail: one }) => one.key === key && one.session === session && one.version > version,
    )?.detail;
  const written = newer('written');
  const seen = written ?? newer('read');
  const fault = detail.value === null ? 'no value' : `the older ${entryText(detail)}`;
  if (seen !== undefined)
    return {
      text: `${who} ${written ? 'wrote' : 'read'} ${entryText(seen)}, but now reads ${fault} from ${server}, which had fallen behind.`,
      title: 'Back in time',
      weight: 'harm',
      phrases: { fault },
      focus: {
        ...LAST_MESSAGE,
        also: written ? [requestOf(who, 'setData', seen.server)] : [],
        fault: { type: 'Reply', from: server, to: who },
      },
    };
  const latest = dataOf(newestTree(world), key);
  const focus = { chain: 2, effects: false };
  if (latest.version <= version)
    return {
      text: `${who} ${detail.value === null ? `finds no value for ${abridged(key, LONGEST_ENTRY)}` : `reads ${entryText(detail)}`}. ${server} answers from its own copy, without asking the others.`,
      title: `${who} reads`,
      focus,
    };
  return {
    text: `${who} reads ${fault} from ${server}, although ${entryText({ key, ...latest })} is committed. ZooKeeper allows such a stale read.`,
    title: 'A stale read',
    weight: 'key',
    phrases: { fault },
    focus,
  };
}

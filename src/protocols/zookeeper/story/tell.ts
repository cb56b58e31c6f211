/** The sentence of the moment. Of the replication, it tells only a change of leader. */
import { say } from '#say';
import { isForced } from '../../common/past-events.ts';
import type { AtEvent, AtStep, Occasion, Telling } from '../../toolkit.ts';
import { abridged, count, narration, withStatus } from '../../toolkit.ts';
import {
  type Access,
  type Committed,
  type Disconnection,
  entryText,
  LONGEST_ENTRY,
  lastStep,
  type messages,
  payloadAt,
  type Reconnection,
  type Request,
  stepAt,
  type steps,
} from '../algorithm/messages.ts';
import { isUpToDate } from '../algorithm/server.ts';
import { pingInterval } from '../algorithm/session.ts';
import { dataOf, hasNode } from '../algorithm/tree.ts';
import { clientIn, isOrphan, newestTree } from './overview.ts';
import { LAST_MESSAGE, ofAcquire, ofExpiry, ofWake, ofWatch } from './tell-lock.ts';

const NO_MESSAGES = { chain: 0, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  despite: [pingInterval],
  steps: {
    watch: ofWatch,
    wake: ofWake,
    acquire: ofAcquire,
    expire: (at) => (isReplay(at) ? undefined : ofExpiry(at)),
    release: ({ who, detail }) => ({
      text: say`${who} is done with the lock, and asks ZooKeeper to delete ${detail.node}.`,
      title: 'The holder is done',
    }),
    recover: ({ who, detail }) => ({
      text: say`${who} lists the nodes and recognizes ${detail.node} by the unique id in its name, so no second node is needed.`,
      title: 'The node is found',
      weight: 'key',
      focus: LAST_MESSAGE,
    }),
    disconnect: ofDisconnect,
    reconnect: (at) => ofSecondCreate(at) ?? ofReconnect(at),
    'give-up': ({ who }) => ({
      text: say`${who} learns that the session has expired, and that the lock is lost. So ${who} does not repeat the unanswered operation.`,
      title: `${who} hears of the expiry`,
      weight: 'key',
      focus: LAST_MESSAGE,
    }),
    'step-down': ({ who }) => ({
      text: say`${who} has heard from no majority since its last check, so it stops leading and serving clients.`,
      title: 'The leader steps down',
      focus: NO_MESSAGES,
    }),
  },
  events: { respond: ofAnswer, lost: ofLostReply, crash: ofStop, pause: ofStop, step: ofElection },
});

/** An answer is told by the step just before it. */
function ofAnswer(at: Occasion): Telling | undefined {
  const step = stepAt(at.past, at.event.id - 1);
  if (step?.name === 'acquire') return ofAcquire({ ...at, detail: step.detail });
  if (step?.name === 'read') return ofRead({ ...at, detail: step.detail });
  if (step?.name === 'written') return ofWritten({ ...at, detail: step.detail });
  if (step?.name !== 'synced') return undefined;
  const text = say`${at.who}’s sync returns: ${step.detail.server} has every update that its leader had when the sync arrived.`;
  return { text, title: 'Sync returns', focus: LAST_MESSAGE };
}

/** The election at the start is routine. */
function ofElection({ who, event: { name, detail }, scenario }: AtEvent<'step'>): Telling | undefined {
  const isFirst = detail.term === 1 && who === scenario.processes[0];
  if (name !== 'role' || detail.role !== 'leader' || isFirst) return undefined;
  const text = say`${who} is elected leader. A new leader gives every open session a full timeout.`;
  return { text, title: `${who} leads`, focus: NO_MESSAGES };
}

/** A new leader may apply a transaction that an earlier leader has applied. */
function isReplay({ event, detail, past }: AtStep<Committed>): boolean {
  return (lastStep('expire', past, ({ id }) => id < event.id)?.detail.zxid ?? 0) >= detail.zxid;
}

function ofLostReply({ event, past }: AtEvent<'lost'>): Telling | undefined {
  const answer = payloadAt('Reply', past, past.cause(event.id))?.answer;
  if (answer?.type !== 'created') return undefined;
  return {
    text: say`The node ${answer.node} was created, but <fault>the reply is lost</fault>.`,
    title: 'A reply is lost',
  };
}

function ofStop({ who, event, world, scenario: { processes } }: Occasion): Telling | undefined {
  const fault = `${who} ${event.kind === 'crash' ? 'crashes' : 'is paused'}`;
  const up = withStatus(world(), 'up', processes).length;
  if (processes.includes(who) && 2 * up <= processes.length) {
    const consequence = say`That leaves ${up} of ${count(processes.length, 'server')} running: no majority, which every update needs.`;
    return { text: say`<fault>${fault}</fault>. ${consequence}`, consequence };
  }
  const client = clientIn(world(), who);
  if (!client?.node || !hasNode(newestTree(world()), client.node)) return undefined;
  const text = say`<fault>${fault}</fault>${client.phase === 'holding' ? say` while holding the lock` : ''}, and the heartbeats stop. The node ${client.node} is still in the queue.`;
  return { text, assumes: [pingInterval] };
}

function ofSecondCreate({ who, world }: Occasion): Telling | undefined {
  const client = clientIn(world(), who);
  if (client?.pending?.type !== 'create') return undefined;
  const orphan = newestTree(world()).queue.find((node) => isOrphan(node, [client]));
  if (orphan === undefined) return undefined;
  const text = say`${who} reconnects at ${client.server} and, unaware of ${orphan.name}, asks for a node again. On a new connection, that is a new request.`;
  return { text, title: `${who} asks again`, weight: 'key', focus: { chain: 1 } };
}

function ofReconnect({ who, detail: { server, lag } }: AtStep<Reconnection>): Telling {
  const focus = { chain: 2, effects: false };
  if (lag === 0)
    return { text: say`${who} continues the same session at ${server}.`, title: `${who} reconnects`, focus };
  const text = say`${server} accepts ${who}, although it lacks ${count(lag, 'update')} that ${who} has seen.`;
  return { text, title: 'A lagging server accepts', weight: 'key', rule: isUpToDate, focus };
}

function ofDisconnect({
  who,
  event,
  detail: { server, reason, wasHolder },
  past,
  decided,
}: AtStep<Disconnection>): Telling {
  const weight = wasHolder ? 'key' : 'turn';
  if (reason === 'session expired') {
    const text = say`${who} learns from ${server} that the session has expired${wasHolder ? say`, and that the lock is lost` : ''}.`;
    return { text, title: `${who} hears of the expiry`, weight, focus: LAST_MESSAGE };
  }
  if (reason === 'server is behind') {
    const text = say`${server} lacks updates that ${who} has seen, so it refuses the connection.`;
    const plain = say`${server} refuses the connection of ${who}.`;
    const isBehind = decided(isUpToDate, past.cause(past.cause(event.id)))?.departs !== true;
    return {
      text,
      plain,
      title: isBehind ? 'A lagging server refuses' : `${server} refuses`,
      weight: 'key',
      focus: { chain: 2 },
    };
  }
  const causes = {
    'no leader': say`${server} is not up to date with a leader, so it serves no clients`,
    'connection reset': say`${server} has dropped the connection`,
    'no answer': say`${who} gets no answer from ${server} in time`,
    silence: say`${who} has heard nothing from ${server} for too long`,
  };
  const cause = isForced(past, event.id) ? say`${who}’s wait for ${server} is cut short` : causes[reason];
  return {
    text: say`${cause}. ${who} tries the next server${wasHolder ? say`, and does not use the lock meanwhile` : ''}.`,
    title: `${who} changes server`,
    why: say`${cause}.`,
    weight: reason === 'silence' ? weight : 'turn',
    covers: (fault) => fault.kind === 'trigger' && fault.process === who,
    focus: { chain: past.kind(past.cause(event.id)) === 'receive' ? 1 : 0 },
  };
}

function writeOf(from: string, to: string) {
  return { type: 'Request', from, to, where: ({ call }: Request) => call.type === 'setData' };
}

/** ZooKeeper refuses the updates of an expired session, so a write that began under the lock also took effect under it. */
function ofWritten({ who, detail, past }: AtStep<Access>): Telling {
  const grant = lastStep('acquire', past, ({ process }) => process === who);
  const release = lastStep('release', past, ({ process }) => process === who);
  const isHeld = grant?.detail.session === detail.session && grant.id > (release?.id ?? 0);
  const lock = isHeld ? say` while holding the lock` : '';
  const text = say`${who} has written ${entryText(detail)}${lock}: a majority of the servers has stored it.`;
  return { text, title: `${who} writes`, focus: { ...LAST_MESSAGE, also: [writeOf(who, detail.server)] } };
}

function ofRead({ who, detail, world, past }: AtStep<Access>): Telling {
  const { key, server, session, version } = detail;
  const latest = dataOf(newestTree(world()), key);
  const focus = { chain: 2, effects: false };
  if (latest.version <= version) {
    const found =
      detail.value === null ? say`finds no value for ${abridged(key, LONGEST_ENTRY)}` : say`reads ${entryText(detail)}`;
    const text = say`${who} ${found}. ${server} answers from its own copy, without asking the others.`;
    return { text, title: `${who} reads`, focus };
  }
  const isNewer = (one: Access) => one.key === key && one.session === session && one.version > version;
  const written = lastStep('written', past, (one) => isNewer(one.detail))?.detail;
  const seen = written ?? lastStep('read', past, (one) => isNewer(one.detail))?.detail;
  const fault = detail.value === null ? 'no value' : say`the older ${entryText(detail)}`;
  if (seen === undefined) {
    const plain = say`${who} reads <fault>${fault}</fault> from ${server}, although ${entryText({ key, ...latest })} is committed.`;
    const text = say`${plain} ZooKeeper allows such a stale read.`;
    return { text, plain, assumes: [isUpToDate], title: 'A stale read', weight: 'key', focus };
  }
  const also = written ? [writeOf(who, seen.server)] : [];
  return {
    text: say`${who} ${written ? 'wrote' : 'read'} ${entryText(seen)}, but now reads <fault>${fault}</fault> from ${server}, which had fallen behind.`,
    title: 'Back in time',
    weight: 'harm',
    focus: { ...LAST_MESSAGE, also, fault: { type: 'Reply', from: server, to: who } },
  };
}

/** The server with its count in memory and on disk, and the client with what it was told. */

import type { Card, EventId, ProcessState, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, timeText } from '../../toolkit.ts';
import { lastStep, payloadAt } from '../algorithm/messages.ts';
import { type Counter, writesFirst } from '../algorithm/process.ts';
import { counters, lostAdditions, truthBehind } from '../story/counts.ts';
import * as strings from '../strings.ts';

export function scene(world: World, run: RunSoFar): Scene {
  const { server, client } = counters(world);
  if (server === undefined || client === undefined) return {};
  const told = lastStep('acknowledged', run.trace);
  const truth = told && truthBehind(told, run.trace);
  const isLie = truth !== undefined;
  const isDown = world.processes.some(({ id, status }) => id === server.server && status === 'crashed');
  const isAsking = world.processes.some(({ id, status }) => id !== server.server && status === 'up');
  const waiting = isDown && isAsking ? strings.keepsAsking(client.asked) : undefined;
  const atEnd = isDown && told && world.at >= run.scenario.duration ? strings.lastAnswer(timeText(told.at)) : undefined;
  const clientCard: Card = {
    role: '',
    tone: isLie ? 'fault' : 'following',
    rows: [
      { label: strings.toldCount, cells: told ? [{ text: told.detail.count, color: isLie ? 'red' : 'green' }] : [] },
    ],
    note: isLie ? strings.believesLie(truth) : (atEnd ?? waiting),
  };
  return {
    layout: { columns: run.scenario.processes.toReversed().map((id) => [id]) },
    cards: cardsOf(world, (process) =>
      process.id === server.server ? serverCard(server, process, world, run) : clientCard,
    ),
  };
}

/** With the number of the request, so that a reply is not taken for that of a later one. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const [request, reply] = [payloadAt('Add', trace, send), payloadAt('Added', trace, send)];
  return request ? `#${request.number} ${strings.addOne}` : reply && `#${reply.number} ${strings.countIs(reply.count)}`;
}

function serverCard(server: Counter, { status }: ProcessState, world: World, { scenario, trace }: RunSoFar): Card {
  const { memory, disk } = server;
  const isCrashed = status === 'crashed';
  const rows: Row[] = [
    {
      label: strings.inMemory,
      cells: [
        isCrashed ? { text: strings.lost, color: 'red', style: 'dashed' } : { text: memory.count, color: 'green' },
      ],
    },
    { label: strings.onDisk, cells: [{ text: disk.count, color: 'green', style: 'solid' }], stable: true },
  ];
  const card = (tone: Card['tone'], note?: string): Card => ({ role: '', tone, rows, note });
  if (isCrashed && scenario.model.process === 'crash-stop') return card('fault', strings.neverBack);
  if (isCrashed) return card('fault', (writesFirst(server) ? strings.wroteFirst : strings.repliedFirst)(disk.count));
  const load = lastStep('load', trace);
  const lost = load?.at ? lostAdditions(world, trace) : 0;
  if (lost > 0) return card('fault', strings.lostInCrash(lost));
  if (disk.count < memory.count) return card('seeking', strings.wouldLose(memory.count - disk.count));
  if (load?.at) return card('leading', strings.restarted(load.detail.count));
  return card('leading');
}

/** Text descriptions of moves. */
import * as strings from '#strings/hand.ts';
import type { Move, Offer } from '../../../core/hand/offers.ts';
import type { Played } from '../../../core/hand/play.ts';
import type { Fault, MessageMove, ProcessId, Request } from '../../../core/model/scenario.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import { printOperation } from '../../../core/scenario/text/print.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { wordsOfHeld } from '../../../draw/scene/input/messages.ts';
import { nameOf } from '../../../story/names.ts';
import { promptTitles } from '../../../story/prompt-titles.ts';
import { titleOf } from '../../player/offers/fault-title.ts';

export function playedWords(run: Simulation, played: Played): string {
  if ('request' in played) return requestWords(run, played.request);
  const { fault, phase } = played;
  if (phase === 'begin') return faultWords(run, fault);
  return fault.kind === 'crash' ? strings.restarts(nameOf(run, fault.process)) : strings.ends(titleOf(run, fault));
}

function requestWords(run: Simulation, request: Request): string {
  return `${nameOf(run, request.client)}: ${printOperation(request)}`;
}

export function offerWords(run: Simulation, offer: Offer, move: Move): string {
  if (move.kind !== 'ask') return faultWords(run, { ...move, at: 0 });
  return offer.about === 'operation' ? requestWords(run, offer.request) : '';
}

function faultWords(run: Simulation, fault: Fault): string {
  switch (fault.kind) {
    case 'deliver':
    case 'lose':
      return messageWords(run, fault);
    case 'trigger': {
      const { process, timer, nth } = fault;
      const prompt = promptTitles(run.protocol, run.scenario)(process, timer);
      return prompt ?? strings.timerRunsOut(nameOf(run, process), timerTitle(run, timer, nth));
    }
    case 'crash':
      return strings.crashes(nameOf(run, fault.process));
    case 'restart':
      return strings.restarts(nameOf(run, fault.process));
    default:
      return titleOf(run, fault);
  }
}

function messageWords(run: Simulation, move: MessageMove): string {
  const send = findSend(run.trace, move.message);
  if (send === undefined) return titleOf(run, move);
  const [from = '', to = ''] = move.message.split(/[-.]/).map((id) => nameOf(run, id));
  const message = `“${wordsOfHeld(run, run, send)}”`;
  if (move.kind === 'lose') return strings.isLost(message, from, to);
  return move.keep === true ? strings.getsCopy(to, message, from) : strings.gets(to, message, from);
}

/** `electionTimeout` without a title of its own is “election timeout”. */
export function timerTitle(run: Simulation, timer: string, nth = 1, peer?: ProcessId): string {
  const title =
    run.protocol.timers.find(({ name }) => name === timer)?.title ??
    timer.replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`);
  const numbered = nth === 1 ? title : `${title} ${nth}`;
  return peer === undefined ? numbered : `${numbered} (${nameOf(run, peer)})`;
}

/** For a protocol written as user code: the name of the handler that the move at `at` ran. */
export function handlerAt(
  { protocol, trace }: Simulation,
  at: number,
): { process: ProcessId; name: string } | undefined {
  if (protocol.id !== 'custom') return undefined;
  for (let id = trace.countAt(at - 1); id < trace.countAt(at); id += 1) {
    const kind = trace.kind(id);
    const name = { receive: `on.${trace.word(id)}`, timer: `timers.${trace.word(id)}`, restart: 'start' }[
      kind as string
    ];
    if (name !== undefined && trace.lane(id) < trace.serverCount)
      return { process: trace.lanes[trace.lane(id)] ?? '', name };
  }
  return undefined;
}

/** Each member with its chat and its hold-back queue, in a frame that names the order and counts the messages. */

import type { Card, Cell, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clockText, count, stateOf, statesIn } from '../../toolkit.ts';
import { awaitedBy, isSequencer, type Member, member } from '../algorithm/member.ts';
import { idOf, lacksQuestion, type Post } from '../algorithm/messages.ts';
import { ORDER_TITLES } from '../algorithm/options.ts';

/** The notes speak of so many of a chat's latest messages. */
const RECENT = 6;

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const members = statesIn(member, world);
  const order = members[0]?.setup.options.order ?? 'causal';
  const lacksRelays = order !== 'best-effort' && members[0]?.setup.options.relay === false;
  const title = `${ORDER_TITLES[order]}${lacksRelays ? ', no relays' : ''}`;
  const sent = world.links.reduce((sum, link) => sum + link.sent, 0);
  const isQuiet =
    world.flights.length + world.undelivered.length === 0 && world.processes.every(({ inbox }) => inbox.length === 0);
  return {
    layout: scenario.processes.length > 3 ? 'ring' : { rows: [scenario.processes] },
    groups: [{ of: scenario.processes, label: `${title}: ${count(sent, 'message')}`, tone: 'neutral' }],
    cards: cardsOf(world, ({ snapshot }) => {
      const state = stateOf(member, snapshot);
      if (state === undefined) return {};
      const role = isSequencer(state) ? 'sequencer' : '';
      return { role, tone: 'following', rows: rowsOf(state), ...remarkOn(state, members, isQuiet) };
    }),
  };
}

function rowsOf({ setup, chat, queue, delivered }: Member): readonly Row[] {
  const { order } = setup.options;
  const cellOf = (post: Post): Cell => {
    const number = order === 'fifo' ? post.number : post.position;
    return { text: post.text, color: post.sender, subscript: number === undefined ? undefined : `#${number}` };
  };
  const rows: Row[] = [{ label: 'chat', cells: chat.slice(0).map((post) => ({ ...cellOf(post), style: 'solid' })) }];
  if (order === 'best-effort' || order === 'reliable') return rows;
  rows.push({ label: 'held back', cells: queue.map((post) => ({ ...cellOf(post), style: 'dashed' })) });
  if (order === 'causal') rows.push({ label: 'delivered', value: clockText(delivered) });
  return rows;
}

function remarkOn(state: Member, members: readonly Member[], isQuiet: boolean): Card {
  const [held] = state.queue;
  if (held !== undefined) return { tone: 'seeking', note: `waits for ${awaitedBy(state, held)}` };
  const missed = isQuiet ? members.flatMap(recentOf).find((post) => !state.received.get(idOf(post))) : undefined;
  const note = oddityIn(state, members) ?? (missed && `has missed "${missed.text}"`);
  return note === undefined ? {} : { tone: 'fault', note };
}

function recentOf({ chat }: Member): readonly Post[] {
  return chat.slice(Math.max(chat.length - RECENT, 0));
}

function oddityIn(state: Member, members: readonly Member[]): string | undefined {
  const chat = state.chat.slice(0);
  const recent = recentOf(state);
  const ids = recent.map(idOf);
  if (new Set(ids).size < ids.length) return 'delivered twice';
  if (recent.some((_, back) => lacksQuestion(chat, chat.length - 1 - back))) return 'reply before question';
  const isEarly = ({ sender, number }: Post, back: number) =>
    number > 1 && !chat.slice(0, chat.length - back).some((one) => one.sender === sender && one.number === number - 1);
  const early = recent.toReversed().find(isEarly);
  if (early !== undefined) return `message ${early.number} before ${early.number - 1}`;
  const other = members.slice(0, members.indexOf(state)).find((one) => {
    const places = [...new Set(recentOf(one).map(idOf))].map((id) => ids.indexOf(id)).filter((place) => place >= 0);
    return places.some((place, index) => place < (places[index - 1] ?? 0));
  });
  return other && `other order than ${other.setup.id}`;
}

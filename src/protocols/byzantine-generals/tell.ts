/** The sentence of the moment: who tells whom what, which reports contradict each other, and what the generals make of it. */
import { own } from '../../base/own.ts';
import { count, listOf } from '../../base/words.ts';
import { statesIn, type TraceEvent, type World } from '../../sim/define.ts';
import { general } from './machine.ts';
import { DEFAULT_VALUE, keyOf, messageOf, type Report, stepOf, type Value } from './messages.ts';
import type { General } from './state.ts';
import { treeOf } from './tree.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind === 'receive') {
    const message = messageOf(event);
    const listener = generalsIn(world()).find(({ id }) => id === event.process);
    return message?.type === 'Relay' ? ofReport(message.payload, listener) : undefined;
  }
  const step = stepOf(event);
  switch (step?.name) {
    case 'relay':
      return step.detail.path.length === 1 ? ofOrders(step.process, world()) : ofRelays(world());
    case 'late':
      return `${step.detail.from}'s report reaches ${step.process} after the round. It counts as not sent.`;
    case 'refuse':
      return `${step.detail.from} has changed the order, but it cannot forge a signature: ${step.process} rejects it.`;
    case 'decide':
      return ofDecisions(generalsIn(world()));
    default:
      return undefined;
  }
}

function generalsIn(world: World): readonly General[] {
  return statesIn(general, world);
}

/** What is on its way, with who told whom. */
function reportsIn(world: World, type: 'Order' | 'Relay') {
  return world.flights.flatMap((flight) => {
    const message = messageOf(flight);
    return message?.type === type ? [{ ...message.payload, from: flight.from, to: flight.to }] : [];
  });
}

function ofOrders(commander: string, world: World): string {
  const orders = reportsIn(world, 'Order');
  const told = (wanted: Value) => listOf(orders.flatMap(({ value, to }) => (value === wanted ? [to] : [])));
  const [attack, retreat] = [told('attack'), told('retreat')];
  if (attack !== '' && retreat !== '')
    return `${commander} is a traitor: it orders ${attack} to attack, but ${retreat} to retreat.`;
  if (orders.length === 0) return `${commander} is a traitor: it gives no order.`;
  return `${commander} orders ${attack || retreat} to ${attack === '' ? 'retreat' : 'attack'}.`;
}

function ofRelays(world: World): string {
  const states = new Map(generalsIn(world).map((one) => [one.id, one]));
  const lies = reportsIn(world, 'Relay').filter((report) => isLie(report, states.get(report.from)));
  const [first] = lies;
  if (first === undefined) return 'The lieutenants tell each other what they have heard.';
  const { from, path, value } = first;
  const listeners = lies.flatMap((one) => (keyOf(one.path) === keyOf(path) && one.value === value ? [one.to] : []));
  return `${from} lies: it tells ${listOf(listeners)} that ${path.at(-2)} said ${value}.`;
}

function isLie({ path, value }: Report, sender: General | undefined): boolean {
  if (sender === undefined) return false;
  if (sender.signed) return sender.orders.every((order) => order.value !== value);
  return value !== (own(sender.heard, keyOf(path.slice(0, -1))) ?? DEFAULT_VALUE);
}

/** Worth a word only where it contradicts what the general was told itself. */
function ofReport({ path, value }: Report, state: General | undefined): string | undefined {
  const [commander = '', witness] = path;
  if (state === undefined || state.decision !== undefined) return undefined;
  if (state.signed)
    return state.orders.length > 1
      ? `${state.id} holds two orders signed by ${commander}: ${commander} is a traitor.`
      : undefined;
  const said = own(state.heard, commander);
  if (path.length > 2 || said === undefined || said === value) return undefined;
  return `${commander} told ${state.id}: ${said}. ${witness} says ${commander} said ${value}. One of them lies, but which?`;
}

/** All decide at the same moment: the first whose decision is not the commander's is what matters. */
function ofDecisions([commander, ...lieutenants]: readonly General[]): string | undefined {
  const order = commander?.decision;
  if (commander === undefined || order === undefined) return undefined;
  const odd = lieutenants.find(({ decision }) => decision !== undefined && decision !== order);
  const silent = lieutenants.flatMap(({ id, decision }) => (decision === undefined ? [id] : []));
  if (odd === undefined && silent.length > 0)
    return `${listOf(silent)} ${silent.length === 1 ? 'has' : 'have'} not decided. All others ${order}.`;
  if (odd === undefined)
    return commander.signed
      ? `There is one order signed by ${commander.id}, and all obey it: ${order}.`
      : `Every lieutenant counts a majority for ${order}: they all ${order}.`;
  const others = [commander, ...lieutenants].flatMap(({ id, decision }) => (decision === order ? [id] : []));
  return `${reasonOf(odd)} ${listOf(others)} ${order}${others.length === 1 ? 's' : ''}.`;
}

function reasonOf(state: General): string {
  const { id, decision, signed, orders, processes } = state;
  if (signed) return `${id} holds ${count(orders.length, 'order')} signed by ${processes[0]}, so it ${decision}s.`;
  const { votes } = treeOf(state, processes.slice(0, 1));
  const attacks = votes.filter((vote) => vote === 'attack').length;
  if (votes.length === 1) return `${id} has heard ${processes[0]} alone, so it ${decision}s.`;
  const tie = 2 * attacks === votes.length ? ': no majority' : '';
  return `${id} counts ${attacks} attack, ${votes.length - attacks} retreat${tie}. So it ${decision}s.`;
}

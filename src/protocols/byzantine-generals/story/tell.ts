/** The sentence of the moment: who tells whom what, which reports contradict each other, and what the generals make of it. */

import { say, type Words } from '#say';
import type { AtArrival, AtStep, FocusSpec, Occasion, Telling, Trace, World } from '../../toolkit.ts';
import { count, joined, listOf, narration, own, stateIn, statesIn } from '../../toolkit.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { general } from '../algorithm/machine.ts';
import {
  DEFAULT_VALUE,
  keyOf,
  messageOf,
  type messages,
  type Path,
  type Report,
  type steps,
  type Value,
} from '../algorithm/messages.ts';
import {
  attackWins,
  commands,
  type General,
  isGenuine,
  isInTime,
  obeysOrder,
  relaysAgain,
} from '../algorithm/state.ts';
import { tellDeed } from './outcome.ts';
import { hasOnlyLies, reportKey, reportsOf } from './reports.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    relay: (at) => (at.detail.path.length === 1 ? ofOrders(at) : ofRelays(at)),
    late: ofLate,
    refuse: (at) => ({
      text: say`${at.detail.from} <fault>has changed the order</fault>, but it cannot forge a signature: ${at.who} rejects it.`,
      title: 'A forgery fails',
      weight: 'key',
      rule: isGenuine,
      focus: heardBy(at),
    }),
    decide: ofDecision,
  },
  arrivals: { Relay: ofReport },
});

/** The commander's orders, and the first-hand reports that the lieutenant got. Lies are rust. */
function heardBy({ who, past }: Occasion): FocusSpec {
  const reports = reportsOf(past, past.length);
  const isLie = ({ path }: Report, _: string, to: string) =>
    path.length <= 2 && reports.get(reportKey(path, to))?.isLie === true;
  return {
    chain: 0,
    effects: false,
    also: [{ type: 'Order' }],
    counted: { type: 'Relay', to: who, where: ({ path }: Report) => path.length === 2 },
    fault: { type: ['Order', 'Relay'], where: isLie },
  };
}

/** The reports that are sent at this instant. */
function reportsIn(world: World, type: 'Order' | 'Relay') {
  return world.flights.flatMap((flight) => {
    const message = messageOf(flight);
    const isNew = message?.type === type && flight.sentAt === world.at && flight.copy === 1;
    return isNew ? [{ ...message.payload, from: flight.from, to: flight.to }] : [];
  });
}

function ofOrders({ who, world }: Occasion): Telling | undefined {
  const orders = reportsIn(world(), 'Order');
  const told = (wanted: Value) => listOf(orders.flatMap(({ value, to }) => (value === wanted ? [to] : [])));
  const [attack, retreat] = [told('attack'), told('retreat')];
  const isLong = orders.length === world().processes.length - 1 && orders.length > 4;
  if (attack !== '' && retreat !== '')
    return {
      text: say`<fault>${who} is a traitor</fault>: it orders ${attack} to attack, but ${isLong ? 'the others' : retreat} to retreat.`,
      title: 'Two different orders',
      covers: (one) => one.kind === 'corrupt' && one.process === who,
    };
  return (
    orders[0] && {
      text: say`${who} orders ${attack || retreat} <now>to ${orders[0]?.value}</now>.`,
      title: 'The order',
    }
  );
}

function ofRelays({ event, detail, world }: AtStep<{ path: Path }>): Telling {
  const lies = reportsIn(world(), 'Relay').filter((report) => isLie(report, stateIn(general, world(), report.from)));
  if (lies[0] === undefined)
    return {
      text: 'The lieutenants tell each other what they have heard.',
      title: `Round ${detail.path.length}: reports`,
      despite: [relaysAgain],
      focus: { chain: 0, effects: false, also: [{ type: 'Relay', since: event.at }] },
    };
  const { from, path, value } = lies[0];
  const listeners = lies.flatMap((one) => (keyOf(one.path) === keyOf(path) && one.value === value ? [one.to] : []));
  const fault = say`${from} lies`;
  const lie = { type: 'Relay', from, to: listeners, where: (one: Report) => keyOf(one.path) === keyOf(path) };
  return {
    text: say`<fault>${fault}</fault>: it tells ${listOf(listeners)} that ${path.at(-2)} said ${value}.`,
    plain: say`${fault}: it reports the opposite of what it has noted.`,
    assumes: [isInTime],
    title: fault,
    despite: [relaysAgain],
    focus: { chain: 0, effects: false, also: [{ type: 'Order', to: from }, lie], fault: lie },
  };
}

function isLie({ path, value }: Report, sender: General | undefined): boolean {
  if (sender === undefined) return false;
  if (sender.signed) return sender.orders.every((order) => order.value !== value);
  return value !== (own(sender.heard, keyOf(path.slice(0, -1))) ?? DEFAULT_VALUE);
}

function ofLate({ who, detail: { from, path }, past }: AtStep<{ from: string; path: Path }>): Telling | undefined {
  if (reportsOf(past, past.length).get(reportKey(path, who))?.outcome !== 'late') return undefined;
  return {
    text: say`${from}’s ${path.length === 1 ? 'order' : 'report'} reaches ${who} <fault>after the round</fault>. It counts as not sent: a slow general looks like a silent traitor.`,
    title: 'A late report',
    weight: 'key',
    rule: isInTime,
    focus: { chain: 1, fault: { type: ['Order', 'Relay'], to: who } },
  };
}

/** Worth a word only where it contradicts what the general was told itself. */
function ofReport(at: AtArrival<Report>): Telling | undefined {
  const { who, from, event, payload, scenario, past, world, departed } = at;
  const [commander = ''] = payload.path;
  const state = stateIn(general, world(), who);
  if (state === undefined || state.decision !== undefined || traitorsIn(scenario, event.at).has(who)) return undefined;
  const differing = (text: Words) => ({ text, title: 'The reports differ', focus: heardBy(at) });
  if (state.orders.length > 1)
    return departed(isGenuine, who)
      ? differing(say`${who} checks no signatures, and now holds two different orders in the name of ${commander}.`)
      : differing(say`${who} holds two orders signed by ${commander}: ${commander} is a traitor.`);
  const said = own(state.heard, commander);
  const reported = own(state.heard, keyOf(payload.path));
  if (payload.path.length > 2 || !said || !reported || said === reported) return undefined;
  const wasOrdered = reportsOf(past, past.length).get(reportKey([commander], from))?.outcome === 'heard';
  const reason = wasOrdered ? say`One of them lies, but which?` : say`${from} got no order in time.`;
  const plain = say`${commander} told ${who}: ${said}. ${from} says ${commander} said ${reported}.`;
  return { ...differing(say`${plain} ${reason}`), plain, assumes: [isInTime] };
}

/** Told in full by one lieutenant. What a traitor decides means nothing, so only loyal generals are named. */
function ofDecision(at: AtStep<{ value: Value }>): Telling | undefined {
  const { who, event, detail, scenario, past, world } = at;
  const loyal = statesIn(general, world()).filter(({ id }) => !traitorsIn(scenario, event.at).has(id));
  const state = loyal.find(({ id }) => id === who);
  const done = loyal.filter(({ decision }) => decision !== undefined);
  const order = done[0]?.decision;
  if (state === undefined || order === undefined) return undefined;
  const agreeing = done.flatMap(({ id, decision }) => (decision === order ? id : []));
  const odd = done.find(({ decision }) => decision !== order);
  const deed = say`${tellDeed(agreeing, order)}${agreeing.length === 1 && done.length === loyal.length ? ' alone' : ''}.`;
  if (state !== (odd ?? done.find((one) => !commands(one))))
    return odd && { text: deed, plain: deed, title: 'No agreement' };
  const reason = reasonOf(at, state, detail.value);
  const fault = tellLiars(past);
  const telling = {
    plain: odd ? say`${tellDeed([who], detail.value)}, but ${deed}` : deed,
    assumes: [isInTime, isGenuine],
    // Without reports, the reason is that the general obeys.
    despite: state.round > 1 ? [relaysAgain, attackWins] : [relaysAgain],
    rule: state.signed ? obeysOrder : attackWins,
    focus: heardBy(at),
  };
  if (odd) return { ...telling, text: joined([fault, reason, deed]), title: 'No agreement', weight: 'harm' };
  if (done.length < loyal.length) return { ...telling, text: reason, title: 'Some decide' };
  const agreed = { ...telling, title: 'They agree', weight: 'key' } as const;
  const focus = state.round <= 2 || state.signed ? agreed.focus : { ...agreed.focus, counted: undefined };
  return { ...agreed, text: joined([fault, reason, say`<settled>All loyal generals ${order}</settled>.`]), focus };
}

function tellLiars(past: Trace): Words | undefined {
  const lies = [...reportsOf(past, past.length).values()].filter(({ isLie, value }) => isLie && value !== undefined);
  if (lies.length === 0 || !hasOnlyLies(past)) return undefined;
  const liars = listOf([...new Set(lies.map(({ from }) => from))]);
  const isInVain = lies.every(({ outcome }) => outcome === 'rejected');
  return say`<fault>${liars} lied${isInVain ? say`, but could not forge a signature` : ''}.</fault>`;
}

function reasonOf({ who, decided, departed }: Occasion, { heard, orders, processes }: General, value: Value): Words {
  const [commander = ''] = processes;
  const votes = decided(attackWins)?.facts;
  if (votes === undefined)
    return say`${who} holds ${count(orders.length, 'order')} ${departed(isGenuine, who) ? say`in the name of` : 'signed by'} ${commander}, so it ${value}s.`;
  const { attack, retreat } = votes;
  const gap = own(heard, commander) === undefined && say`No order reached ${who} in time, which counts as retreat.`;
  if (attack + retreat === 1) return gap || say`${who} obeys ${commander} without asking the others, so it ${value}s.`;
  const tie = attack === retreat ? say`: a tie means ${value}` : '';
  return joined([gap, say`${who} counts ${attack} attack, ${retreat} retreat${tie}. So it ${value}s.`]);
}

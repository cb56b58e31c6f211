/** The sentence of the moment: who tells whom what, which reports contradict each other, and what the generals make of it. */

import { own } from '../../../core/base/own.ts';
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type FocusSpec,
  type ProcessId,
  type RunSoFar,
  type Scenario,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { general } from '../algorithm/machine.ts';
import { DEFAULT_VALUE, keyOf, messageOf, type Report, stepOf, stepsIn, type Value } from '../algorithm/messages.ts';
import { commands, type General } from '../algorithm/state.ts';
import { pathsTo, treeOf } from '../algorithm/tree.ts';
import { traitorsIn } from './lies.ts';
import { loyalWith, tellDeed, tellUndecided } from './outcome.ts';
import { hasOnlyLies, reportKey, reportsOf } from './reports.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'receive') {
    const message = messageOf(event);
    if (message?.type !== 'Relay' || event.process === undefined) return undefined;
    const traitors = traitorsIn(scenario, event.at);
    const text = ofReport(
      message.payload,
      generalsIn(world()).find(({ id }) => id === event.process),
      past,
    );
    if (text === undefined || traitors.has(event.process)) return undefined;
    return { text, title: 'The reports differ', focus: heardBy(event.process, past) };
  }
  const step = stepOf(event);
  switch (step?.name) {
    case 'relay':
      return step.detail.path.length === 1
        ? ofOrders(step.process, world())
        : ofRelays(world(), step.detail.path.length);
    case 'late':
      if (reportsOf(past, past.length).get(reportKey(step.detail.path, step.process))?.outcome !== 'late')
        return undefined;
      return {
        text: `${step.detail.from}'s ${step.detail.path.length === 1 ? 'order' : 'report'} reaches ${step.process} after the round. It counts as not sent: a slow general looks like a silent traitor.`,
        title: 'A late report',
        weight: 'key',
        phrases: { fault: 'after the round' },
        focus: { chain: 1, fault: { type: ['Order', 'Relay'], to: step.process } },
      };
    case 'refuse':
      return {
        text: `${step.detail.from} has changed the order, but it cannot forge a signature: ${step.process} rejects it.`,
        title: 'A forgery fails',
        weight: 'key',
        phrases: { fault: 'has changed the order' },
        focus: heardBy(step.process, past),
      };
    case 'decide':
      return ofDecisions(step.process, world(), { scenario, trace: past });
    default:
      return undefined;
  }
}

/** The commander's orders, and the first-hand reports that one lieutenant got. Lies are rust. */
function heardBy(to: ProcessId, past: Trace): FocusSpec {
  const reports = reportsOf(past, past.length);
  return {
    chain: 0,
    effects: false,
    also: [{ type: 'Order' }],
    counted: { type: 'Relay', to, where: ({ path }: Report) => path.length === 2 },
    fault: {
      type: ['Order', 'Relay'],
      where: ({ path }: Report, _, receiver) =>
        path.length <= 2 && reports.get(reportKey(path, receiver))?.isLie === true,
    },
  };
}

function generalsIn(world: World): readonly General[] {
  return statesIn(general, world);
}

/** The reports that are sent at this instant. */
function reportsIn(world: World, type: 'Order' | 'Relay') {
  return world.flights.flatMap((flight) => {
    const message = messageOf(flight);
    return message?.type === type && flight.sentAt === world.at && flight.copy === 1
      ? [{ ...message.payload, from: flight.from, to: flight.to }]
      : [];
  });
}

function ofOrders(commander: string, world: World): Telling {
  const orders = reportsIn(world, 'Order');
  const told = (wanted: Value) => listOf(orders.flatMap(({ value, to }) => (value === wanted ? [to] : [])));
  const [attack, retreat] = [told('attack'), told('retreat')];
  const fault = `${commander} is a traitor`;
  const isLong =
    orders.length === world.processes.length - 1 && orders.filter(({ value }) => value === 'retreat').length > 2;
  if (attack !== '' && retreat !== '')
    return {
      text: `${fault}: it orders ${attack} to attack, but ${isLong ? 'the others' : retreat} to retreat.`,
      title: 'Two different orders',
      covers: (one) => one.kind === 'corrupt' && one.process === commander,
      phrases: { fault },
    };
  if (orders.length === 0) return { text: `No order of ${commander} is on its way.`, title: 'No order' };
  const now = `to ${attack === '' ? 'retreat' : 'attack'}`;
  return { text: `${commander} orders ${attack || retreat} ${now}.`, title: 'The order', phrases: { now } };
}

function ofRelays(world: World, round: number): Telling | undefined {
  const senders = [...new Set(reportsIn(world, 'Relay').map(({ from }) => from))];
  if (senders.length === 0) return undefined;
  const states = new Map(generalsIn(world).map((one) => [one.id, one]));
  const lies = reportsIn(world, 'Relay').filter((report) => isLie(report, states.get(report.from)));
  const [first] = lies;
  const unordered = senders.filter((id) => lacksOrder(states.get(id)));
  if (first === undefined)
    return {
      text: joined([
        senders.length === states.size - 1
          ? 'The lieutenants tell each other what they have heard.'
          : `${listOf(senders)} ${senders.length === 1 ? 'reports what it has' : 'report what they have'} heard.`,
        round === 2 && unordered.length > 0 && `${listOf(unordered)} got no order in time, which counts as retreat.`,
      ]),
      title: `Round ${round}: reports`,
      focus: { chain: 0, effects: false, also: [{ type: 'Relay', since: world.at }] },
    };
  const { from, path, value } = first;
  const listeners = lies.flatMap((one) => (keyOf(one.path) === keyOf(path) && one.value === value ? [one.to] : []));
  const fault = `${from} lies`;
  const lie = { type: 'Relay', from, to: listeners, where: (one: Report) => keyOf(one.path) === keyOf(path) };
  return {
    text: `${fault}: it tells ${listOf(listeners)} that ${path.at(-2)} said ${value}.`,
    title: fault,
    phrases: { fault },
    focus: { chain: 0, effects: false, also: [{ type: 'Order', to: from }, lie], fault: lie },
  };
}

function isLie({ path, value }: Report, sender: General | undefined): boolean {
  if (sender === undefined) return false;
  if (sender.signed) return sender.orders.every((order) => order.value !== value);
  return value !== (own(sender.heard, keyOf(path.slice(0, -1))) ?? DEFAULT_VALUE);
}

/** Worth a word only where it contradicts what the general was told itself. */
function ofReport({ path, value }: Report, state: General | undefined, past: Trace): string | undefined {
  const [commander = '', witness = ''] = path;
  if (state === undefined || state.decision !== undefined) return undefined;
  if (state.orders.length > 1 && !state.checksSignatures)
    return `${state.id} checks no signatures, and now holds two different orders in the name of ${commander}.`;
  if (state.signed)
    return state.orders.length > 1
      ? `${state.id} holds two orders signed by ${commander}: ${commander} is a traitor.`
      : undefined;
  const said = own(state.heard, commander);
  if (path.length > 2 || said === undefined || said === value) return undefined;
  const reports = reportsOf(past, past.length);
  if (own(state.heard, keyOf(path)) !== value) return undefined;
  const hasLie = [reportKey([commander], witness), reportKey([commander], state.id), reportKey(path, state.id)].some(
    (key) => reports.get(key)?.isLie && reports.get(key)?.outcome === 'heard',
  );
  const reason = hasLie ? 'One of them lies, but which?' : `${witness} got no order in time.`;
  return `${commander} told ${state.id}: ${said}. ${witness} says ${commander} said ${value}. ${reason}`;
}

/** Told by the lieutenant that it speaks of. What a traitor decides means nothing, so only loyal generals are named. */
function ofDecisions(who: ProcessId, world: World, run: RunSoFar): Telling | undefined {
  const { trace, scenario } = run;
  const steps = stepsIn('decide', trace);
  const decided = generalsIn(world).filter(
    ({ id, decision }) => decision !== undefined && !traitorsIn(scenario, world.at).has(id),
  );
  const timeOf = ({ id }: General) => steps.find(({ process }) => process === id)?.at ?? world.at;
  const [first] = decided;
  if (first?.decision === undefined || !decided.some(({ id }) => id === who)) return undefined;
  const order = first.decision;
  // The world already has the later decisions of this instant, which the trace lacks.
  const decisionOf = (id: ProcessId) => decided.find((one) => one.id === id)?.decision;
  const earlier = loyalWith(order, world, run);
  const agreeing = scenario.processes.filter((id) => earlier.includes(id) || decisionOf(id) === order);
  const silent = loyalWith(undefined, world, run).filter((id) => decisionOf(id) === undefined);
  const odd = decided.find(({ decision }) => decision !== order);
  const lieutenant = odd ?? decided.find((one) => !commands(one) && timeOf(one) === world.at);
  if (lieutenant && lieutenant.id !== who && timeOf(lieutenant) === world.at) return undefined;
  const reason = lieutenant && reasonOf(lieutenant, timeOf(lieutenant) === world.at);
  const focus = { ...heardBy(lieutenant?.id ?? who, trace), notes: countNotes(lieutenant, trace) };
  if (odd !== undefined) {
    const lie = [...reportsOf(trace, trace.length).values()].find(
      ({ to, isLie, outcome, value }) => to === odd.id && isLie && outcome === 'heard' && value === odd.decision,
    );
    const fault = lie && hasOnlyLies(trace) ? `${lie.from} lied.` : undefined;
    const text = joined([
      fault,
      reason,
      `${tellDeed(agreeing, order)}${agreeing.length === 1 && silent.length === 0 ? ' alone' : ''}.`,
    ]);
    return { text, title: 'No agreement', weight: 'harm', phrases: fault ? { fault } : {}, focus };
  }
  if (agreeing.length < scenario.processes.length - traitorsIn(scenario, world.at).size) {
    const isSaid = agreeing.length === 1 && reason !== undefined;
    return {
      text: joined([reason, !isSaid && `${tellDeed(agreeing, order)}.`, silent.length > 0 && tellUndecided(silent)]),
      title: 'Some decide',
    };
  }
  const settled = `All loyal generals ${order}`;
  const fault = tellLiars(trace);
  const rounds = first.depth + 1;
  const cost =
    rounds > 2 &&
    !first.signed &&
    `That took ${rounds} rounds and ${count(eventsOfKind(trace, 'send').length, 'message')}.`;
  return {
    text: joined([fault, !cost && reason, `${settled}${cost && fault ? ' all the same' : ''}.`, cost]),
    title: 'They agree',
    weight: 'key',
    phrases: { settled, ...(fault && { fault }) },
    focus: cost ? { chain: 0 } : focus,
  };
}

function tellLiars(trace: Trace): string | undefined {
  const lies = [...reportsOf(trace, trace.length).values()].filter(({ isLie, value }) => isLie && value !== undefined);
  if (lies.length === 0 || !hasOnlyLies(trace)) return undefined;
  const liars = listOf([...new Set(lies.map(({ from }) => from))]);
  return lies.every(({ outcome }) => outcome === 'rejected')
    ? `${liars} lied, but could not forge a signature.`
    : `${liars} lied.`;
}

/** The count that a lieutenant decides on, at its decision. */
function countNotes(state: General | undefined, trace: Trace): FocusSpec['notes'] {
  if (state === undefined || state.signed || commands(state)) return [];
  const { votes } = treeOf(state, state.processes.slice(0, 1));
  return stepsIn('decide', trace, { process: state.id }).map(({ id }) => ({
    event: id,
    words: countText(votes),
    tone: 'now',
  }));
}

function countText(votes: readonly Value[]): string {
  const attacks = votes.filter((vote) => vote === 'attack').length;
  return `${attacks} attack, ${votes.length - attacks} retreat`;
}

function lacksOrder(state: General | undefined): boolean {
  return state?.signed === false && own(state.heard, keyOf(state.processes.slice(0, 1))) === undefined;
}

function reasonOf(state: General, isNow: boolean): string {
  const { id, decision, signed, orders, processes, heard } = state;
  const deed = isNow ? `${decision}s` : `decided to ${decision}`;
  if (signed)
    return `${id} holds ${count(orders.length, 'order')} ${state.checksSignatures ? 'signed by' : 'in the name of'} ${processes[0]}, so it ${deed}.`;
  const { votes } = treeOf(state, processes.slice(0, 1));
  const attacks = votes.filter((vote) => vote === 'attack').length;
  if (votes.length === 1)
    return `${id} ${lacksOrder(state) ? 'got no order in time' : `obeys ${processes[0]} without asking the others`}, so it ${deed}.`;
  const isShort = pathsTo(state, 2).some((path) => own(heard, keyOf(path)) === undefined);
  const gap = lacksOrder(state)
    ? `No order reached ${id} in time, which counts as retreat.`
    : isShort && 'A missing report counts as retreat.';
  const tie = 2 * attacks === votes.length ? ': no majority' : '';
  return joined([gap, `${id} ${isNow ? 'counts' : 'counted'} ${countText(votes)}${tie}. So it ${deed}.`]);
}

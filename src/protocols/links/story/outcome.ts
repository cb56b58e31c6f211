/** What the link has done to all items of the run. */
import { say } from '#say';
import { type EndedRun, eventsOfKind, joined, type OutcomeTelling, type Risk, type World } from '../../toolkit.ts';
import { deceived, skipped } from '../claims/claims.ts';
import { itemsInView } from '../figures/scene.ts';
import * as strings from '../strings.ts';
import { countOf, fakesIn, itemsOf } from './work.ts';

/** With an item missing for longer, µs, the run has not shown that the link catches up. */
const OVERDUE = 1_000_000;

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, scenario, verdicts } = run;
  const broken = verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);
  if (broken.length > 0) return broken.includes('delivered') ? blockedStream(run) : undefined;
  const [sender = '', receiver = ''] = scenario.processes;
  if (fakesIn(trace) > 0) return { result: 'allowed', text: strings.wasDeceived(receiver) };
  const items = itemsOf(world, run);
  const lost = countOf(items, 'lost');
  if (trace.streams && lost > 0) return { result: 'allowed', text: strings.forgottenEnd(sender, lost) };
  if (lost + countOf(items, 'doubled', 'late') > 0) {
    const isOutage = eventsOfKind(trace, 'lost').some(
      (id) => trace.from(id) === 0 && ['crashed', 'cut'].includes(trace.word(id)),
    );
    const tell = isOutage ? strings.outageEnd : strings.fairLossEnd;
    const text = tell(items.length, lost, countOf(items, 'doubled'), countOf(items, 'late'));
    return trace.streams ? undefined : { result: 'allowed', text };
  }
  const received = countOf(items, 'delivered');
  if (received === 0) return { result: 'open', text: strings.gotNothing(receiver) };
  const text = strings.inOrderEnd(receiver, received, items.length);
  const isBehind = items.some(({ fate, send }) => fate === 'missing' && world.at - trace.at(send) > OVERDUE);
  return { result: isBehind ? 'open' : 'fine', text, safe: text, risk: riskIn(run) };
}

function riskIn({ scenario: { network, model, processes } }: EndedRun): Risk | undefined {
  if (network.transport === 'datagram') return { text: strings.mayLose, damage: skipped.id };
  const [, receiver = '', outsider] = processes;
  if (network.transport === 'authenticated' || model.process !== 'arbitrary' || outsider === undefined)
    return undefined;
  return { text: strings.mayBeForged(receiver, outsider), damage: deceived.id };
}

function blockedStream({ trace, scenario }: EndedRun): OutcomeTelling | undefined {
  const items = itemsInView(trace);
  const hole = items.find(({ fate }) => fate === 'missing');
  if (!hole || countOf(items, 'held') === 0) return undefined;
  const fault = strings.lostForGood(hole.number);
  const text = joined([say`<fault>${fault}</fault>`, strings.staysBlocked(scenario.processes[1] ?? '')]);
  return { result: 'allowed', text, focus: { sends: [hole.send] }, isKey: true };
}

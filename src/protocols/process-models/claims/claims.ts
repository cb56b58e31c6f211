/** What was acknowledged is still there when the server comes back. */

import { bilingual } from '#language';
import { broken, type Claim, type EventId, PersistentMap, type Situation, type Step } from '../../toolkit.ts';
import { stepOf, type steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

interface Acknowledged {
  /** Number of the last acknowledged addition, and the event that told it. */
  readonly number: number;
  readonly event: EventId;
  /** A lie was told: no count can be relied on from then on. */
  readonly lied: boolean;
}

export const nothingLost: Claim<Acknowledged> = {
  id: 'nothing-lost',
  claim: 'No acknowledged addition is lost in a crash, unless the server lies.',
  source: 'Cachin, Guerraoui, Rodrigues 2011, §2.2',
  on: ['acknowledged', 'load', 'send'],
  start: { number: 0, event: -1, lied: false },
  observe(memory, world, event) {
    if (event.kind === 'send')
      return [world.isCorrupt(String(event.process)) ? { ...memory, lied: true } : memory, undefined];
    const step = stepOf(event);
    if (step?.name === 'acknowledged') return [{ ...memory, number: step.detail.number, event: event.id }, undefined];
    if (step?.name !== 'load' || memory.lied || step.detail.done >= memory.number) return [memory, undefined];
    const message = bilingual(strings.comesBackWith, step.process, step.detail.done, memory.number);
    return [memory, broken([memory.event, event.id], message)];
  },
  inapplicable: ({ lied }) => (lied ? strings.serverLies : undefined),
};

/** Memory: by request, the step that counted it; null if a crash has erased that addition. */
export const countedOnce: Claim<PersistentMap<EventId | null>, Step<typeof steps, 'add' | 'load' | 'acknowledged'>> = {
  id: 'counted-once',
  claim: 'Every acknowledged request was counted, and the count includes no request twice.',
  source: 'Lightcone',
  on: ['add', 'load', 'acknowledged'],
  start: PersistentMap.empty(),
  observe(counted, _world, step) {
    if (step.name === 'load') {
      const erased = counted.entries().filter(([number]) => Number(number) > step.detail.done);
      return [erased.reduce((rest, [number]) => rest.set(number, null), counted), undefined];
    }
    const { number } = step.detail;
    const earlier = counted.get(String(number));
    if (step.name === 'acknowledged')
      return [counted, earlier === undefined ? broken([step.id], bilingual(strings.neverCounted, number)) : undefined];
    if (typeof earlier !== 'number') return [counted.set(String(number), step.id), undefined];
    return [counted, broken([earlier, step.id], bilingual(strings.countedTwice, step.process, number))];
  },
};

/** Memory: what the server has counted. */
export const toldALie: Situation<number, Step<typeof steps, 'add' | 'load' | 'acknowledged'>> = {
  id: 'told-a-lie',
  title: 'The server tells a count that it has never reached',
  on: ['add', 'load', 'acknowledged'],
  start: 0,
  observe(counted, _world, step) {
    const { count } = step.detail;
    return step.name === 'acknowledged' ? [counted, count > counted ? [step.id] : undefined] : [count, undefined];
  },
};

/** What the stamps that answer clients promise, and what the others get wrong beside them. */
import { broken, type Claim, PersistentMap, type Situation, type Step } from '../../toolkit.ts';
import type { steps } from '../algorithm/messages.ts';
import { type History, judge, type Mistake, noHistory } from './history.ts';

const SOURCE = 'Almeida et al. 2014; Preguiça et al. 2010';

export const noLostUpdate = promise(
  'no-lost-update',
  'No write is lost: a replica discards a value only for one whose writer had read it.',
  'lost',
  ({ id, replica, key }) =>
    `${replica} has lost the write ${id} of ${key}: no writer of its current values had read it.`,
);

export const noFalseConflict = promise(
  'no-false-conflict',
  'Values that are kept side by side are concurrent: no writer had read the other value.',
  'false-sibling',
  ({ id, by, replica, key }) =>
    `${replica} keeps ${id} of ${key} beside ${by()}, whose writer had read it and replaced it.`,
);

function promise(id: string, claim: string, kind: Mistake['kind'], say: (mistake: Mistake) => string): Claim<History> {
  return {
    id,
    claim,
    source: SOURCE,
    on: ['basis', 'state', 'restart'],
    start: noHistory,
    observe(history, _world, event) {
      const [next, mistakes] = judge(history, event);
      const found = mistakes.find((one) => one.answers && one.kind === kind);
      return [next, found && broken(found.events, say(found))];
    },
  };
}

/** A true conflict: the application must decide. */
export const conflict: Situation<readonly string[], Step<typeof steps, 'state'>> = {
  id: 'conflict',
  title: 'Concurrent writes: two values side by side',
  on: ['state'],
  start: [],
  observe(told, _world, step) {
    const { key, siblings } = step.detail;
    const place = `${step.process}/${key}`;
    if (siblings.length < 2) return [told.filter((one) => one !== place), undefined];
    return told.includes(place) ? [told, undefined] : [[...told, place], [step.id]];
  },
};

export const besideFalse = beside(
  'false-sibling-beside',
  'A plain version vector keeps a replaced value',
  'false-sibling',
);
export const besideLost = beside('lost-beside', 'A plain version vector loses a write', 'lost');

interface Reported {
  readonly history: History;
  /** Writes told of already, by encoding. */
  readonly told: PersistentMap<true>;
}

/** Reported once for each write and encoding. */
function beside(id: string, title: string, kind: Mistake['kind']): Situation<Reported> {
  return {
    id,
    title,
    on: ['basis', 'state', 'restart'],
    start: { history: noHistory, told: PersistentMap.empty() },
    observe({ history, told }, _world, event) {
      const [next, mistakes] = judge(history, event);
      const found = mistakes.find((one) => !one.answers && one.kind === kind && !told.get(`${one.scheme}/${one.id}`));
      if (found === undefined) return [{ history: next, told }, undefined];
      return [{ history: next, told: told.set(`${found.scheme}/${found.id}`, true) }, found.events];
    },
  };
}

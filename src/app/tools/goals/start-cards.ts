/** The cards that show a scenario's `initial` lines, and the lines that a card's texts stand for. */

import * as strings from '#strings/goal.ts';
import { own } from '../../../core/base/own.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import type { Json, ProcessId, Scenario } from '../../../core/model/scenario.ts';
import { normalEdit } from '../../../core/scenario/normal.ts';
import { repairList } from '../../../core/scenario/repair/repair-value.ts';
import { CUSTOM } from '../../../core/scenario/text/code.ts';
import { printField, readField } from '../../../core/scenario/text/fields.ts';
import { isNoneWord } from '../../../core/scenario/text/words.ts';
import { firstSnapshot } from '../../../core/sim/goal/names.ts';
import { valueText } from '../../../core/sim/goal/print-value.ts';
import { valueOfJson } from '../../../core/sim/goal/values.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { type Card, type CardField, entriesIn, isLog, logText, withoutTwins } from './card.ts';
import { NO_SAMPLES, peersOf, type Samples, valuesOf } from './samples.ts';

/** The key that a store offers if no operation names one. */
const USUAL_KEY = 'x';

/** Only for the processes that store something. The fields of `earlier` lines stay, so that one can be emptied and typed anew. */
export function startCards(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  samples: Samples = NO_SAMPLES,
  earlier: Scenario['initial'] = {},
): readonly Card[] {
  const written = [...new Set(scenario.workload.map(({ key }) => key))].filter((key) => key !== '');
  const cards = scenario.processes.map((id) => {
    const first = protocol.initialOf?.(firstSnapshot(scenario, protocol, id), false) ?? {};
    const given = scenario.initial[id] ?? {};
    // A store takes any key, also one that it does not hold yet.
    const keys = (written.length > 0 ? written : [USUAL_KEY]).filter(
      (key) => protocol.parseInitial({ [key]: 'a' }, id).ok,
    );
    const isStorable = (name: string) => protocol.parseInitial({ [name]: own(first, name) ?? null }, id).ok;
    const declared = protocol.parseInitial(first, id).ok ? Object.keys(first) : Object.keys(first).filter(isStorable);
    const fieldOf = (name: string): CardField => {
      const value = own(given, name);
      const suggestions = valuesOf(samples, peersOf(id, scenario, protocol), name);
      if (isLog(own(first, name), suggestions)) {
        const text = value === undefined ? '' : logText(entriesIn(String(value)));
        const usual = entriesIn(String(own(first, name)));
        return { name, kind: 'log', text, placeholder: usual.join(' ') || strings.empty, suggestions };
      }
      const text = value === undefined ? '' : storedText(value);
      return { name, kind: 'value', text, placeholder: storedText(own(first, name) ?? null), suggestions };
    };
    const names = [...new Set([...keys, ...declared, ...Object.keys({ ...earlier[id], ...given })])];
    return { id, fields: withoutTwins(names.map(fieldOf), protocol) };
  });
  return cards.filter(({ fields }) => fields.length > 0);
}

/** The scenario in which the card's process starts with the card's values, or why it cannot. */
export function withStart(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  { id, fields }: Card,
): Result<Scenario, string> {
  const values: (readonly [string, Json])[] = [];
  for (const { name, text } of fields.filter((field) => field.text.trim() !== '')) {
    const read = readTyped(name, text.trim(), protocol);
    if (!read.ok) return fail(`${name}: ${read.error}`);
    values.push([name, read.value]);
  }
  const { goal: _, ...before } = scenario;
  const initial: Readonly<Record<ProcessId, Readonly<Record<string, Json>>>> = {
    ...scenario.initial,
    [id]: Object.fromEntries(values),
  };
  const normal = normalEdit(before, { ...before, initial }, protocol);
  return normal.ok ? ok({ ...scenario, initial: normal.value.initial }) : fail(normal.error[0]?.message ?? '');
}

/** A card shows null as `none`. Only in a store can another word for it be a value. */
function readTyped(name: string, text: string, { id, initialKinds = {} }: ProtocolDefinition): Result<Json, string> {
  if (text.includes('"')) return readField('stored', text);
  if (own(initialKinds, name) === 'list') return isNoneWord(text) ? ok([]) : readField('stored', repairList(text));
  if (text === 'none' || (id === CUSTOM && isNoneWord(text))) return ok(null);
  return readField('stored', text.replace(/\s*,\s*/g, ','));
}

function storedText(json: Json): string {
  const value = valueOfJson(json);
  const isBallot = typeof value === 'object' && !Array.isArray(value);
  return isBallot ? valueText(value) : printField('stored', json);
}

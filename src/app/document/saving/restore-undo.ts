/** Gives a run the steps of Undo that it had before the reload. */
import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import { bringsCode } from '../../../core/scenario/link/link-kind.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { type Lineage, newLineage } from '../../../store/lineage.ts';
import type { Session } from '../../../store/session/state.ts';
import type { UndoEntry } from '../../../store/undo.ts';
import { readStored, removeStored } from '../../base/browser/storage.ts';
import { session } from '../session/session.ts';
import { workOf } from './edited.ts';
import { parseRun } from './run-text.ts';
import { patched, type StoredStep, type StoredUndo, stepTexts, UNDO } from './undo-history.ts';

type Step = Omit<StoredStep, 'text'> & { readonly text: string };
type Run = Pick<UndoEntry, 'scenario' | 'protocol'>;

/** Call it before the first run opens. The steps go to the first run that opens with the same text. */
export async function restoreUndo(): Promise<void> {
  const stored = readStored(UNDO) as StoredUndo | undefined; // written by `keepUndo` in this tab
  if (stored?.version !== VERSION) return;
  const past = withTexts(stored.past, stored.text);
  const future = withTexts(stored.future, stored.text);
  const byNeed = new Map([...past, ...future].map(({ text }) => [`${/^\w\S*/m.exec(text)} ${bringsCode(text)}`, text]));
  if ((await loadFor(...byNeed.values())).length > 0) return;
  const stop = session.subscribe((now, before) => {
    if (now.opening === before.opening || now.recording !== undefined || now.past.length + now.future.length > 0)
      return;
    if (printText(now.simulation.scenario, now.simulation.protocol) !== stored.text) return;
    // A page opens its own run and then the saved one, which may have the same text.
    queueMicrotask(stop);
    removeStored(UNDO);
    session.restoreUndo(stacksOf(now, stored, past, future));
  });
}

function withTexts(steps: readonly StoredStep[], shown: string): readonly Step[] {
  let text = shown;
  return steps.map((step) => {
    text = patched(text, step.text);
    return { ...step, text };
  });
}

function stacksOf(now: Session, { records, related }: StoredUndo, past: readonly Step[], future: readonly Step[]) {
  const lineages = records.map((_, index) =>
    index === 0 ? now.lineage : newLineage(related?.includes(index) ? { of: now.lineage } : undefined),
  );
  const entriesOf = (steps: readonly Step[]) =>
    steps.map((step) => entryOf(step, lineages[step.lineage] ?? now.lineage, now.simulation)).reverse();
  const stacks = { past: entriesOf(past), future: entriesOf(future) };
  workOf(now.lineage).scenario ??= now.simulation.scenario;
  // Undo leads back into the record of each earlier run, and saves nothing until that run changes.
  for (const [index, lineage] of lineages.entries()) {
    const nearest = [...stacks.future, ...stacks.past].findLast((entry) => entry.lineage === lineage);
    if (index > 0) Object.assign(workOf(lineage), records[index], { scenario: nearest?.scenario });
  }
  return stacks;
}

/** The text is parsed on demand, because each version of a run's code must be compiled for that. */
function entryOf({ text, ...step }: Step, lineage: Lineage, { scenario, protocol }: Run): UndoEntry {
  let run: Run | undefined;
  const read = (): Run => {
    if (run !== undefined) return run;
    const parsed = parseRun(text);
    run = parsed.ok ? parsed.value : { scenario, protocol };
    return run;
  };
  const entry = {
    ...step,
    lineage,
    simulation: undefined,
    get scenario() {
      return read().scenario;
    },
    get protocol() {
      return read().protocol;
    },
  };
  stepTexts.set(entry, text);
  return entry;
}

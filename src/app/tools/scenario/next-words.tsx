/** Below a scenario's text, the words that may stand at the caret. Tab completes a word that has been begun. */
import { Toolbar } from 'radix-ui';
import { useEffect, useEffectEvent, useMemo } from 'react';
import * as strings from '#strings/goal.ts';
import { goalNames } from '../../../core/sim/goal/names.ts';
import suggestions from '../../base/controls/suggestions.module.css';
import { useSession } from '../../document/session/session.ts';
import { useSamples } from '../goals/use-samples.ts';
import { lineCompletions } from './line-completions.ts';
import styles from './scenario-panel.module.css';
import type { Caret } from './text-field-props.ts';

export function NextWords({ text, caret }: { readonly text: string; readonly caret: Caret }) {
  const scenario = useSession((state) => state.simulation.scenario);
  const protocol = useSession((state) => state.simulation.protocol);
  const names = useMemo(() => goalNames(scenario, protocol), [scenario, protocol]);
  const samples = useSamples(scenario, protocol);
  const { from, to, options } = lineCompletions(text, caret.at, { scenario, protocol, names, samples });
  const isBegun = from < to && !options.some((one) => one.text.trim() === text.slice(from, to));
  const byTab = isBegun ? options[0] : undefined;
  const accept = (word: string) =>
    caret.replace(word.startsWith('"') ? text.slice(0, from).trimEnd().length : from, to, word);
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Tab' || event.shiftKey || event.isComposing || byTab === undefined) return;
    event.preventDefault();
    accept(byTab.text);
  });
  useEffect(() => {
    caret.field.addEventListener('keydown', onKey);
    return () => caret.field.removeEventListener('keydown', onKey);
  }, [caret.field]);
  return (
    <Toolbar.Root className={styles.toolbar} aria-label={strings.nextWords}>
      {options.map((one) => (
        <Toolbar.Button
          key={one.text}
          className={suggestions.word}
          title={one.detail}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => accept(one.text)}
        >
          {one.text.trim()}
          {one === byTab && (
            <span className={styles.key} aria-hidden="true">
              {' '}
              ⇥
            </span>
          )}
        </Toolbar.Button>
      ))}
    </Toolbar.Root>
  );
}

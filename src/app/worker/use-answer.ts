import { useEffect, useEffectEvent, useState } from 'react';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { ignoreAbort } from '../../scheduling/scheduler.ts';
import { ask } from './ask.ts';
import type { AnswerTo, InputOf, Question } from './questions.ts';

/**
 * The answer for `input`, as far as it is known. It is asked once `input` has stayed the same for `delayMs`, and about
 * the run of that time. An undefined input asks nothing.
 */
export function useAnswer<Name extends Question>(
  run: Simulation,
  name: Name,
  input: InputOf<Name> | undefined,
  delayMs: number,
): AnswerTo<Name> | undefined {
  const [known, setKnown] = useState<{ readonly input: InputOf<Name>; readonly answer: AnswerTo<Name> }>();
  const start = useEffectEvent((asked: InputOf<Name>, signal: AbortSignal) => {
    const onPartial = (answer: AnswerTo<Name>) => setKnown({ input: asked, answer });
    ask(run, name, asked, { signal, onPartial }).then(onPartial, ignoreAbort);
  });
  useEffect(() => {
    if (input === undefined) return;
    const controller = new AbortController();
    const timer = setTimeout(() => start(input, controller.signal), delayMs);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [input, delayMs]);
  return known?.input === input ? known?.answer : undefined;
}

/** Defines a situation that matches a single step. */
import type { LiveWorld, Situation } from '../protocol/claims.ts';
import type { DetailOf, StepSpecs } from './messages.ts';
import type { FoundStep } from './reader.ts';

interface SituationSpec<Detail> extends Pick<Situation, 'id' | 'title'> {
  /** By default, every step with this name matches. */
  readonly when?: (detail: Detail, step: FoundStep<Detail>, world: LiveWorld) => boolean;
}

/** The first argument is only used to infer the types for `when`. */
export function situationAt<Steps extends StepSpecs, Name extends keyof Steps & string>(
  _: Steps,
  name: Name,
  { when = () => true, ...named }: SituationSpec<DetailOf<Steps[Name]>>,
): Situation<null> {
  return {
    ...named,
    on: [name],
    start: null,
    observe(_, world, event) {
      if (event.kind !== 'step') return [null, undefined];
      const step = event as unknown as FoundStep<DetailOf<Steps[Name]>>; // `on` admits only this step
      return [null, when(step.detail, step, world) ? [event.id] : undefined];
    },
  };
}

/** Display names for the system model. */
import * as strings from '#strings/model-words.ts';
import type { Scenario } from '../../../core/model/scenario.ts';

/** A link, process or timing model. */
export type Part = Scenario['network']['transport'] | Scenario['model']['process'] | Scenario['model']['timing'];

export const MODEL_WORDS: Readonly<Record<Part, string>> = {
  datagram: strings.fairLossLinks,
  reliable: strings.reliableLinks,
  authenticated: strings.authenticatedLinks,
  'crash-stop': 'crash-stop',
  'crash-recovery': 'crash-recovery',
  arbitrary: strings.arbitraryFaults,
  synchronous: 'synchronous',
  'partially-synchronous': strings.partialSynchrony,
  asynchronous: 'asynchronous',
};

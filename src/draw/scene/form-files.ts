/** The code of each form, for a page that loads only the one that it draws. The page's entry uses this too. */

import type { FormName } from './form-name.ts';
import type { Form } from './picture.ts';

/** The crowd is part of the first load, because the front page shows one. */
export const FORM_FILES: Readonly<Record<Exclude<FormName, 'crowd'>, () => Promise<Form>>> = {
  cards: async () => (await import('./elements/cards.ts')).CARDS,
  chart: async () => (await import('./xy-chart/form.ts')).XY_CHART,
  phases: async () => (await import('./phases/form.ts')).PHASES,
  logs: async () => (await import('./logs/form.ts')).LOGS,
  routing: async () => (await import('./routing/form.ts')).ROUTING,
  tree: async () => (await import('./tree/form.ts')).TREE,
};

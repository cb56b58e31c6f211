/** The kinds of page. */

import type { Problem } from '../../../core/base/result.ts';
import type { LinkFailure } from '../../../core/scenario/link/read-link.ts';
import type { ManualPlace } from '../../../prose/manual-address.ts';
import type { OpenedRun } from '../catalog/gallery-runs.ts';

/** Pages that need nothing but their address. `yours`: the runs saved in this browser; `log`: an imported log. */
export const PLAIN_PAGES = [
  'topics',
  'courses',
  'failures',
  'puzzles',
  'yours',
  'log',
  'history',
  'grade',
  'tape',
  'gossip-glomers',
] as const;

export interface WorkbenchPage {
  readonly kind: 'workbench';
  /** The gallery run that was opened, for its guide. */
  readonly gallery?: OpenedRun;
  /** A link was opened in a browser that has saved runs. */
  readonly hasEarlierRuns?: boolean;
}

export type Page = PageOfKind & {
  /** Opens the saved run that the history entry names, in place of the page's own. */
  readonly openEdits?: () => void;
};

type PageOfKind =
  | WorkbenchPage
  | { readonly kind: 'front' | (typeof PLAIN_PAGES)[number] }
  /** `part`: the group of its runs that the page opens at. */
  | { readonly kind: 'topic'; readonly id: string; readonly part: string | undefined; readonly at?: number }
  | { readonly kind: 'failure'; readonly id: string }
  /** Two runs side by side. */
  | { readonly kind: 'compare' }
  | { readonly kind: 'course' | 'practice'; readonly hash: string }
  | { readonly kind: 'manual'; readonly place: ManualPlace }
  | { readonly kind: 'broken'; readonly failure: LinkFailure; readonly hash: string };

export const WORKBENCH: WorkbenchPage = { kind: 'workbench' };

export function brokenPage(hash: string, why: string | readonly Problem[]): Page {
  const problems = typeof why === 'string' ? [{ path: '', message: why }] : why;
  return { kind: 'broken', hash, failure: { problems, text: '', view: {} } };
}

export interface Crumb {
  readonly title: string;
  /** Left out: plain text. */
  readonly address?: string;
}

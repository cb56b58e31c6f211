/** A static page as data. */

import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Drawing } from '../../draw/drawing.ts';
import type { ManualPage } from '../../prose/manual-pages.ts';
import type { Lesson } from '../../teach/lesson/lesson.ts';
import type { Html } from './html.ts';

export interface SitePage {
  readonly route: string;
  readonly kind: 'run' | 'topic' | 'lesson' | 'failure' | 'front' | 'topics' | 'idea' | 'manual';
  readonly title: string;
  /** Plain text, for search engines and chats. */
  readonly description: string;
  /** The page above this one. */
  readonly parent?: PageLink;
  /** The header's links, in place of the usual ones. */
  readonly places?: readonly PageLink[];
  readonly run?: PicturedRun;
  /** The bar below the figure. */
  readonly tools?: Html;
  readonly manual?: ManualPage;
  /** The text beside the figure, and the text below both. */
  readonly lead: readonly Part[];
  readonly parts: readonly Part[];
}

export interface PicturedRun {
  /** Computed to its end. */
  readonly simulation: Simulation;
  /** undefined: the protocol's first. */
  readonly figure: string | undefined;
  /** Where the lab opens it. */
  readonly at: TrueTime;
  readonly shows?: Micros | undefined;
  /** The lab first asks what happens after `at`. */
  readonly hidesFuture?: boolean;
  /** On a phone, the page's heading stands above the picture. */
  readonly hasHeading?: boolean;
  /** Its first step chooses the views. */
  readonly lesson?: Lesson;
}

/** All texts but `markup` are plain. */
export interface Part {
  readonly heading?: string;
  readonly text?: string;
  /** As in a lesson. */
  readonly markup?: string;
  /** The ids in `markup` are not those of the run's processes. */
  readonly keepsIds?: boolean;
  /** A part whose list is empty is left out. */
  readonly items?: readonly (string | PageLink)[];
  readonly drawing?: Drawing;
}

export interface PageLink {
  readonly route: string;
  readonly title: string;
  readonly text?: string;
}

/** A diagram's lanes, events and messages, at their places on the page. */

import type { Box, Point } from '../../../core/base/geometry.ts';
import type { Segment } from '../../track.ts';
import type { Arrow, Dot } from './content.ts';
import type { Label } from './labels.ts';

export interface PlacedLabel extends Label {
  readonly box: Box;
}

export interface PlacedParts {
  readonly lanes: readonly { readonly ends: Segment; readonly label: PlacedLabel | undefined }[];
  readonly dots: readonly (Dot & Point & { readonly label: PlacedLabel | undefined })[];
  readonly arrows: readonly (Arrow & { readonly points: readonly Point[]; readonly label: PlacedLabel | undefined })[];
}

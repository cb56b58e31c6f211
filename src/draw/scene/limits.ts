/** Size limits for a scene. Larger scenes would be unreadable. */

export const MAX_TABLES = 2;
export const MAX_ROWS = 8;
/** The maximum number of cells in a row. */
export const MAX_CELLS = 1000;
export const MAX_NAMED_POSITIONS = 4;
export const MAX_GROUPS = 8;
export const MAX_POINTERS = 64;
/** All pairs of 16 processes. */
export const MAX_LINKS = 120;
export const MAX_BAND_TYPES = 32;
/** Also limits the positions of one process on a circle. */
export const MAX_POINTS = 256;
export const MAX_CHARTS = 4;
export const MAX_LANES = 64;
export const MAX_CHART_ELEMENTS = 256;
export const MAX_CHART_POINTS = 4000;
export const MAX_BLOCKS = 1000;
export const MAX_ARCS = 360;
/** Characters of a name, label, value or note. */
export const LONGEST_TEXT = 200;
export const LONGEST_CAPTION = 400;

const asked = new URLSearchParams(location.search).get('embed');

/** Whether the lab is embedded in another page, which `?embed` before the `#` requests. */
export const EMBEDDED = asked !== null;

const VIEWS = ['figure', 'timeline', 'both'] as const;
export type EmbeddedView = (typeof VIEWS)[number];

/** What a frame shows, as in `?embed=figure`; undefined: the reader chooses. */
export const EMBEDDED_VIEW = VIEWS.find((view) => view === asked);

/** `?embed=lesson` is for a page that keeps no scores, such as a blog. */
export const REPORTS_SCORE = asked !== 'lesson';

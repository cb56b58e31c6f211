/** The lab's main pages. */
import * as strings from '#strings/shell.ts';

/** The first on the path through the lessons. The front page does not load their list. */
export const FIRST_LESSON = 'raft/electing-a-leader';

/** `kinds` matches the kinds of page that belong to it. */
export const PLACES = [
  { title: strings.topics, address: '#/topics', kinds: /^topic/ },
  { title: strings.courses, address: '#/courses', kinds: /^course/ },
  { title: strings.practice, address: '#/practice', kinds: /^practice/ },
  { title: strings.puzzles, address: '#/puzzles', kinds: /^puzzles/ },
  { title: strings.famousFailures, address: '#/failures', kinds: /^failure/ },
] as const;

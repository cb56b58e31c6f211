/** The titles of all commands, and what each tool is for. */

export const language = 'Language';
export const languageNotLoaded =
  'That language could not be downloaded. When the network is back, reload the page and choose it again.';
export const keys = 'Keys';
export const or = ' or ';
export const singleLetterKeys = 'Single-letter keys';
export const close = 'Close';
export const exportNotLoaded = 'The export could not be loaded: check the connection and try again';
export const whatIf = 'What if…';
export const messageTypes = 'Label messages by their types';
export const linkCopied = 'Link copied';

/** In the order of the list of keys. */
export const GROUP_TITLES: Readonly<Record<string, string>> = {
  playback: 'Playback',
  timeline: 'Timeline',
  faults: 'Faults',
  edit: 'Edit',
  tools: 'Tools',
  view: 'View',
};

/** By command id. The search offers each of them. */
export const TITLES: Readonly<Record<string, string>> = {
  play: 'Play or pause',
  next: 'Next event',
  previous: 'Previous event',
  'next-moment': 'Next key moment',
  'one-message': 'Next message that arrives or is lost',
  'previous-moment': 'Previous key moment',
  later: '100 ms later',
  earlier: '100 ms earlier',
  start: 'To the start',
  end: 'To the end',
  faster: 'Faster',
  slower: 'Slower',
  cause: 'To the cause of the selected event',
  effect: 'To the effect of the selected event',
  'pan-left': 'Timeline to the left',
  'pan-right': 'Timeline to the right',
  'zoom-in': 'Zoom in',
  'zoom-out': 'Zoom out',
  fit: 'Whole run',
  spacing: 'Folded routine or true time',
  'pause-process': 'Pause or resume the selected process',
  crash: 'Crash the selected process',
  restart: 'Restart the selected process',
  cut: 'Cut the selected link, or isolate the selected process',
  undo: 'Undo',
  redo: 'Redo',
  mark: 'Edit the sentence and pin notes',
  'take-over': 'Play by hand, or let it run',
  'side-by-side': 'Compare',
  'show-diagram': 'Diagram',
  'many-runs': 'Many runs',
  cast: 'Add or remove processes',
  inspect: 'Inspect the state, claims, events and rules',
  'message-types': 'Label messages by their types, or in plain words',
  'fault-map': 'Show the fault map',
  plot: 'Plot many runs',
  explore: 'Find a failure',
  goal: 'Can this happen?',
  present: 'Present',
  'new-algorithm': 'New algorithm',
  'write-lesson': 'Write a lesson',
  share: 'Share',
  export: 'Export',
  import: 'Import a log or a diagram',
  yours: 'Your runs',
  history: 'Check a history',
  'keep-new': 'Compare: keep the new run',
  'back-to-old': 'Compare: back to the old run',
  'export-shiviz': 'Export a ShiViz log',
  'copy-link': 'Copy the link',
  palette: 'Search scenarios and actions',
  keys: 'All keys',
  theme: 'Switch theme: system, light, dark',
  gallery: 'Topics',
  manual: 'Manual',
  work: 'Back to the workbench',
  letters: 'Single-letter keys on or off',
};

/** The commands of the Tools menu, in its order. */
export const TOOL_HINTS: Readonly<Record<string, string>> = {
  'take-over': 'Stop time, and choose which message arrives next.',
  cast: 'Give the run more or fewer clients and servers.',
  'show-diagram': 'Draw the run as a textbook would.',
  'many-runs': 'Map when a fault does harm, or plot a setting.',
  'side-by-side': 'See this run beside the run before your edit, or beside a related one.',
  explore: 'Search for a run that breaks a claim or reaches your goal.',
  present: 'One view fills the screen, with large text.',
  'new-algorithm': 'Write an algorithm in JavaScript. The lab runs and checks it.',
  'write-lesson': 'Steps with text, runs, questions and tasks, for your class.',
};

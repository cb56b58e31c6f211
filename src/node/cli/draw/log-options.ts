import type { Command } from '../command.ts';

export const PLAIN_LOG_OPTIONS: Command['options'] = {
  filter: { value: 'WORDS', help: 'of a log without clocks: only the lines with all these words' },
  process: { value: 'NAME', help: 'of a log without clocks: only this lane' },
  hint: {
    value: 'HINT',
    repeatable: true,
    help: 'say what a word of a log is: process=S1, or with its line term=7@12',
  },
  hints: { value: 'FILE', help: 'rules for the words of a log, as JSON' },
  'file-is-process': { help: 'each file of the log is one process' },
  'ignore-clocks': { help: 'draw the lines of a log, even if it has vector clocks' },
};

export const LOG_OPTIONS: Command['options'] = {
  execution: { value: 'N', help: 'of a log with several runs: its number, or a part of its heading (default: 1)' },
  ...PLAIN_LOG_OPTIONS,
  expression: { value: 'REGEX', help: 'of a log with clocks: an event, with the groups host, clock and event' },
  delimiter: { value: 'REGEX', help: 'of a log with clocks: the text between executions' },
};

export const LOG_HELP = [
  'LOG is a log with or without vector clocks: files, a folder, or -. For a log, --from and --to',
  'are line numbers, or with vector clocks the steps of the axis. A small log with vector clocks is drawn',
  'as a diagram, unless --from, --to or --view timeline asks for its timeline.',
];

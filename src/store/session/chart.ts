/** The session's statechart. It has five parallel regions, and each event is one transition of the whole chart. */

import { holdAt } from '../../core/hand/play.ts';
import { change, chart, type On } from './events.ts';
import { hasPassedLastMoment, isDecided, mayHide } from './hidden-result.ts';
import { runRegion } from './run-region.ts';
import { timeRegion } from './time-region.ts';

const isInHold: On = ({ context }) => holdAt(context.simulation.scenario, context.cursor) !== undefined;

/** Whether the playhead is in a part of the run that is played by hand. */
const handRegion = chart.createStateConfig({
  initial: 'free',
  states: {
    free: { always: { guard: isInHold, target: 'held' } },
    held: { tags: 'isHeld', always: { guard: (args) => !isInHold(args), target: 'free' } },
  },
});

const hideFromHere = change(({ cursor }) => ({ hiding: { from: cursor } }));
const hideFromStart = change(() => ({ hiding: { from: -1 } }));
const hideUntilDecided = change<'hide'>(({ cursor }, { decidedAt }) => ({ hiding: { from: cursor, decidedAt } }));
const notePress = change<'hideOpened'>((_, { saysSo }) => ({ wasOpenedWithPress: saysSo }));

/** Whether the future is hidden, so that the user can guess it. Going back in time does not hide it again. */
const resultRegion = chart.createStateConfig({
  initial: 'shown',
  on: {
    edited: [
      { guard: ({ context, event }) => event.isActing && mayHide(context), target: '.press', actions: hideFromHere },
      '.shown',
    ],
    returned: [
      { guard: ({ context, event }) => event.isPress && mayHide(context), target: '.press', actions: hideFromStart },
      '.shown',
    ],
    hide: [
      { guard: ({ event }) => event.reason === 'question', target: '.question', actions: hideUntilDecided },
      { target: '.try', actions: hideUntilDecided },
    ],
    hideOpened: [
      {
        guard: ({ context }) => mayHide(context),
        target: '.press',
        actions: [notePress, hideFromStart],
      },
      { actions: notePress },
    ],
    surround: {
      guard: ({ context, event }) => event.surroundings.isPresenting !== context.isPresenting,
      target: '.shown',
    },
    open: '.shown',
    dragged: '.shown',
    changed: '.shown',
    showResult: '.shown',
  },
  states: {
    shown: {},
    press: {
      tags: 'isResultHidden',
      always: { guard: ({ context }) => context.looksAhead || hasPassedLastMoment(context), target: 'shown' },
    },
    try: { tags: 'isResultHidden', always: { guard: ({ context }) => isDecided(context), target: 'shown' } },
    question: {
      tags: ['isResultHidden', 'isAsked'],
      on: { hideOpened: { actions: notePress } },
      always: [
        {
          guard: ({ context }) => isDecided(context) && context.wasOpenedWithPress && mayHide(context),
          target: 'press',
        },
        { guard: ({ context }) => isDecided(context), target: 'shown' },
      ],
    },
  },
});

/**
 * Tracks whether the last press has been painted. Most of the page waits for that before it renders
 * (docs/dev/adr/responsiveness.md).
 */
const paintRegion = chart.createStateConfig({
  initial: 'painted',
  states: { painted: { on: { pressed: 'due' } }, due: { tags: 'awaitsPaint', on: { painted: 'painted' } } },
});

export const sessionChart = chart.createMachine({
  id: 'session',
  type: 'parallel',
  context: ({ input }) => input,
  states: { run: runRegion, time: timeRegion, hand: handRegion, result: resultRegion, paint: paintRegion },
});

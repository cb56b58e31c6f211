/**
 * The playback region: whether the run is paused and by whom, or how it plays. Only this file decides whether it plays.
 * Transitions that have a `description` appear in the diagram in the docs.
 */

import type { TrueTime } from '../../core/model/scenario.ts';
import { following } from '../../story/view/view.ts';
import { plannedRun } from '../live.ts';
import { cursorForPresentedEdit, type Edited, mayPlayUnasked, playsFrom, waitsForTeacher } from './after-edit.ts';
import { change, chart, type On } from './events.ts';
import { arrive, beforePlaying, endNotice, pausesAt, restsAt, seek, stopComputing } from './moving.ts';
import { type Change, type SessionData, shownRun } from './state.ts';

const moveTo = (state: SessionData, at: TrueTime | undefined): Change => (at === undefined ? {} : seek(state, at));

const seekToTarget = change<'pause' | 'seek' | 'playFrom'>((state, { at }) => moveTo(state, at));
const seekMaybePastEnd = change<'stop'>((state, { at }) => (at === undefined ? {} : seek(state, at, true)));
const goToMoment = change<'arrive'>((state, { at, shows }) => arrive(state, at, shows));
const advance = change<'frame'>((state, { to }) => ({
  cursor: to,
  window: following({ ...state, simulation: shownRun(state) }, to),
}));
const startPlaying = change(() => ({ goal: undefined, steppedTo: undefined }));

const shouldPause: On<'frame'> = ({ context, event }) => pausesAt(context, event.to);
const mayPlay: On = ({ context }) => mayPlayUnasked(context);

/** Plays an edit from the time at which it takes effect. Used during playback and in an automatic pause. */
const playEdit = {
  target: '#resting',
  actions: [change<'edited'>((state, event) => moveTo(state, playsFrom(state, event))), startPlaying],
} as const;
const hasSomethingToPlay: On<'edited' | 'dragged'> = ({ context, event }) => playsFrom(context, event) !== undefined;

/**
 * Whether an edit ends an automatic pause. A press does. Another edit, such as moving a fault, does only at the start
 * or the end of the run, or in a lesson, where the learner is waiting to see its effect.
 */
function resumesPlayback(state: SessionData, edited: Edited): boolean {
  const isAtEdge = state.cursor <= 0 || state.cursor >= edited.before.duration;
  return (edited.actsAt !== undefined || isAtEdge || state.keepsEnd) && playsFrom(state, edited) !== undefined;
}

/** In a presentation, every edit other than a press pauses playback. */
const waitForTeacher = {
  guard: (({ context, event }) =>
    waitsForTeacher(context, event) && (event.type === 'dragged' || event.actsAt === undefined)) satisfies On<
    'edited' | 'dragged'
  >,
  target: '#byUser',
  actions: change<'edited' | 'dragged'>((state, event) => seek(state, cursorForPresentedEdit(state, event))),
} as const;

export const timeRegion = chart.createStateConfig({
  initial: 'paused',
  on: {
    open: { target: '#byLab', description: '(a link)' },
    play: {
      description: '(Play)',
      target: '#moving',
      actions: change<'play'>((state, { goal }) => ({ ...beforePlaying(state), goal })),
    },
    start: [
      { guard: mayPlay, target: '#resting', actions: [change<'start'>((_, { options }) => options), startPlaying] },
      { actions: change<'start'>((_, { options }) => options) },
    ],
    playFrom: [
      { guard: mayPlay, target: '#resting', actions: [seekToTarget, startPlaying] },
      { actions: seekToTarget },
    ],
    step: {
      description: '(Next)',
      target: '#stepping',
      actions: change<'step'>((state, { goal }) => ({ ...beforePlaying(state), goal })),
    },
    pause: {
      description: '(Pause)',
      target: '#byUser',
      actions: [
        seekToTarget,
        // The playhead may not have reached `at`, because a lesson's question can limit it.
        change<'pause'>(({ cursor }, { at, event }) =>
          event !== undefined && cursor === at ? { steppedTo: event } : {},
        ),
      ],
    },
    stop: { target: '#byLab', actions: seekMaybePastEnd },
    arrive: { target: '#byLab', actions: goToMoment },
    showEnd: { target: '#byLab', actions: change((state) => seek(state, plannedRun(state).scenario.duration)) },
    seek: { target: '#byUser', actions: seekToTarget },
    stopComputing: { target: '#byUser', actions: change(stopComputing) },
    edited: waitForTeacher,
    dragged: waitForTeacher,
  },
  states: {
    paused: {
      initial: 'byLab',
      entry: change(() => ({ goal: undefined, heldSentence: undefined })),
      states: {
        /** An automatic pause: at a result, for a link, or for a tool. */
        byLab: {
          id: 'byLab',
          on: {
            edited: {
              description: '(a press)',
              guard: ({ context, event }) => resumesPlayback(context, event),
              ...playEdit,
            },
          },
        },
        /** A pause by the user. Edits do not end it; the playback controls do. */
        byUser: {
          id: 'byUser',
          tags: 'isPausedByUser',
          on: {
            playFrom: { actions: seekToTarget },
            stop: { actions: seekMaybePastEnd },

            edited: [waitForTeacher, { description: '(a press)' }],
          },
        },
      },
    },
    playing: {
      initial: 'moving',
      tags: 'playing',
      on: {
        frame: [
          {
            description: '(at the result)',
            guard: shouldPause,
            target: '#byLab',
            actions: [advance, change(endNotice)],
          },
          {
            description: '(at a moment)',
            guard: ({ context, event }) => restsAt(context, event.to),
            target: '#resting',
            actions: advance,
          },
          { description: '(once it is read)', target: '#moving', actions: advance },
        ],
        seek: { target: '#moving', actions: seekToTarget },
        edited: { guard: hasSomethingToPlay, ...playEdit },
        returned: '#byLab',
        suspend: '#suspended',
      },
      states: {
        moving: { id: 'moving' },
        /** At a moment, until its sentence is read. */
        resting: { id: 'resting', tags: 'isResting' },
        /** Playing up to the next stop after the user has stepped. The pause there counts as a pause by the user. */
        stepping: {
          id: 'stepping',
          tags: 'isStepping',
          on: {
            frame: [
              {
                description: '(at the stop)',
                guard: shouldPause,
                target: '#byUser',
                actions: [advance, change(({ goal }) => ({ steppedTo: goal?.event }))],
              },
              { actions: advance },
            ],
            seek: { target: '#byUser', actions: seekToTarget },
            playFrom: { target: '#byUser', actions: seekToTarget },
            edited: [waitForTeacher, { target: '#byUser' }],
            returned: '#byUser',
            suspend: '#byUser',
          },
        },
      },
    },
    /** The Share dialog is open, or the embedded player is scrolled out of view. */
    suspended: { id: 'suspended', on: { resume: '#resting', returned: '#byLab' } },
  },
});

/** The modes of time: who has paused the run, or how it plays. This is the only place that decides whether it plays. */

import type { TrueTime } from '../../core/model/scenario.ts';
import { following } from '../../story/view/view.ts';
import { plannedRun } from '../live.ts';
import { beforeEdit, type Edited, mayPlayUnasked, playsFrom, waitsForTeacher } from './after-edit.ts';
import { change, chart, type On } from './events.ts';
import { arrive, beforePlaying, endNotice, pausesAt, restsAt, seek, stopComputing } from './moving.ts';
import { type Change, type SessionData, shownRun } from './state.ts';

const moveTo = (state: SessionData, at: TrueTime | undefined): Change => (at === undefined ? {} : seek(state, at));

const goThere = change<'pause' | 'seek' | 'playFrom'>((state, { at }) => moveTo(state, at));
const stopThere = change<'stop'>((state, { at }) => (at === undefined ? {} : seek(state, at, true)));
const goToMoment = change<'arrive'>((state, { at, shows }) => arrive(state, at, shows));
const advance = change<'frame'>((state, { to }) => ({
  cursor: to,
  window: following({ ...state, simulation: shownRun(state) }, to),
}));
const startPlaying = change(() => ({ goal: undefined, steppedTo: undefined }));

const isThere: On<'frame'> = ({ context, event }) => pausesAt(context, event.to);
const mayPlay: On = ({ context }) => mayPlayUnasked(context);

/** A run that plays, or that the lab has paused, plays the edit. */
const playEdit = {
  target: '#resting',
  actions: [change<'edited'>((state, event) => moveTo(state, playsFrom(state, event))), startPlaying],
} as const;
const hasSomethingToPlay: On<'edited' | 'dragged'> = ({ context, event }) => playsFrom(context, event) !== undefined;

/** A dragged fault is not replayed in the middle of a run that somebody is looking at. A lesson's learner waits for it. */
function wakesUp(state: SessionData, edited: Edited): boolean {
  const isAtEdge = state.cursor <= 0 || state.cursor >= edited.before.duration;
  return (edited.resumes === true || isAtEdge || state.keepsEnd) && playsFrom(state, edited) !== undefined;
}

/** Only a press lets a presentation play on. */
const waitForTeacher = {
  guard: (({ context, event }) =>
    waitsForTeacher(context, event) && (event.type === 'dragged' || event.actsAt === undefined)) satisfies On<
    'edited' | 'dragged'
  >,
  target: '#byUser',
  actions: change<'edited' | 'dragged'>((state, event) => seek(state, beforeEdit(state, event))),
} as const;

export const timeRegion = chart.createStateConfig({
  initial: 'paused',
  on: {
    open: '#byLab',
    play: { target: '#moving', actions: change<'play'>((state, { goal }) => ({ ...beforePlaying(state), goal })) },
    start: [
      { guard: mayPlay, target: '#resting', actions: [change<'start'>((_, { options }) => options), startPlaying] },
      { actions: change<'start'>((_, { options }) => options) },
    ],
    playFrom: [{ guard: mayPlay, target: '#resting', actions: [goThere, startPlaying] }, { actions: goThere }],
    step: { target: '#stepping', actions: change<'step'>((state, { goal }) => ({ ...beforePlaying(state), goal })) },
    pause: {
      target: '#byUser',
      actions: [
        goThere,
        // A lesson may hold the playhead back.
        change<'pause'>(({ cursor }, { at, event }) =>
          event !== undefined && cursor === at ? { steppedTo: event } : {},
        ),
      ],
    },
    stop: { target: '#byLab', actions: stopThere },
    arrive: { target: '#byLab', actions: goToMoment },
    showEnd: { target: '#byLab', actions: change((state) => seek(state, plannedRun(state).scenario.duration)) },
    seek: { target: '#byUser', actions: goThere },
    stopComputing: { target: '#byUser', actions: change(stopComputing) },
    edited: waitForTeacher,
    dragged: waitForTeacher,
    returned: '#byLab',
  },
  states: {
    paused: {
      initial: 'byLab',
      entry: change(() => ({ goal: undefined, heldSentence: undefined })),
      states: {
        /** At a result, for a link, or for a tool. */
        byLab: {
          id: 'byLab',
          on: { edited: { guard: ({ context, event }) => wakesUp(context, event), ...playEdit } },
        },
        /** A pause lasts: only a control of time ends it. */
        byUser: {
          id: 'byUser',
          tags: 'isPausedByUser',
          on: {
            edited: { guard: ({ context, event }) => wakesUp(context, event), ...playEdit },
            stop: { actions: stopThere },
            returned: {},
          },
        },
      },
    },
    playing: {
      initial: 'moving',
      tags: 'playing',
      on: {
        frame: [
          { guard: isThere, target: '#byLab', actions: [advance, change(endNotice)] },
          { guard: ({ context, event }) => restsAt(context, event.to), target: '#resting', actions: advance },
          { target: '#moving', actions: advance },
        ],
        seek: { target: '#moving', actions: goThere },
        edited: { guard: hasSomethingToPlay, ...playEdit },
        suspend: '#suspended',
      },
      states: {
        moving: { id: 'moving' },
        /** At a moment, until its sentence is read. */
        resting: { id: 'resting', tags: 'isResting' },
        /** On the way to the next stop. The user has stepped, so the pause there is theirs. */
        stepping: {
          id: 'stepping',
          tags: 'isStepping',
          on: {
            frame: [
              {
                guard: isThere,
                target: '#byUser',
                actions: [advance, change(({ goal }) => ({ steppedTo: goal?.event }))],
              },
              { actions: advance },
            ],
            seek: { target: '#byUser', actions: goThere },
            edited: [waitForTeacher, { target: '#byUser' }],
            returned: '#byUser',
            suspend: '#byUser',
          },
        },
      },
    },
    /** A dialog is open, or a frame is out of view. */
    suspended: { id: 'suspended', on: { resume: '#resting' } },
  },
});

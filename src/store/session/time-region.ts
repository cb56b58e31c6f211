/** The modes of time: who has paused the run, or how it plays. Only this file decides whether it plays. The docs draw the transitions that have a `description`. */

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

/** A press plays on. A moved fault is replayed only from an end of the run, or for a lesson's learner, who waits for it. */
function wakesUp(state: SessionData, edited: Edited): boolean {
  const isAtEdge = state.cursor <= 0 || state.cursor >= edited.before.duration;
  return (edited.actsAt !== undefined || isAtEdge || state.keepsEnd) && playsFrom(state, edited) !== undefined;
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
    playFrom: [{ guard: mayPlay, target: '#resting', actions: [goThere, startPlaying] }, { actions: goThere }],
    step: {
      description: '(Next)',
      target: '#stepping',
      actions: change<'step'>((state, { goal }) => ({ ...beforePlaying(state), goal })),
    },
    pause: {
      description: '(Pause)',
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
  },
  states: {
    paused: {
      initial: 'byLab',
      entry: change(() => ({ goal: undefined, heldSentence: undefined })),
      states: {
        /** At a result, for a link, or for a tool. */
        byLab: {
          id: 'byLab',
          on: {
            edited: { description: '(a press)', guard: ({ context, event }) => wakesUp(context, event), ...playEdit },
          },
        },
        /** A pause lasts: only a control of time ends it. */
        byUser: {
          id: 'byUser',
          tags: 'isPausedByUser',
          on: {
            playFrom: { actions: goThere },
            stop: { actions: stopThere },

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
          { description: '(at the result)', guard: isThere, target: '#byLab', actions: [advance, change(endNotice)] },
          {
            description: '(at a moment)',
            guard: ({ context, event }) => restsAt(context, event.to),
            target: '#resting',
            actions: advance,
          },
          { description: '(once it is read)', target: '#moving', actions: advance },
        ],
        seek: { target: '#moving', actions: goThere },
        edited: { guard: hasSomethingToPlay, ...playEdit },
        returned: '#byLab',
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
                description: '(at the stop)',
                guard: isThere,
                target: '#byUser',
                actions: [advance, change(({ goal }) => ({ steppedTo: goal?.event }))],
              },
              { actions: advance },
            ],
            seek: { target: '#byUser', actions: goThere },
            playFrom: { target: '#byUser', actions: goThere },
            edited: [waitForTeacher, { target: '#byUser' }],
            returned: '#byUser',
            suspend: '#byUser',
          },
        },
      },
    },
    /** A dialog is open, or a frame is out of view. */
    suspended: { id: 'suspended', on: { resume: '#resting', returned: '#byLab' } },
  },
});

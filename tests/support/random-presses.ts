/** Presses of every kind, made with the page's own actions on its session. */
import { vi } from 'vitest';
import { openPage } from './open-page.ts';

export async function loadPresses() {
  const { session } = await openPage();
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => {} }));
  const app = {
    ...(await import('../laws/run.ts')),
    ...(await import('../../src/story/origin.ts')),
    ...(await import('../../src/app/player/offers/take-offer.ts')),
    ...(await import('../../src/app/player/offers/target-offers.ts')),
    ...(await import('../../src/app/player/offers/fault-actions.ts')),
    ...(await import('../../src/app/player/offers/process-menu.ts')),
    ...(await import('../../src/app/player/offers/cast-offers.ts')),
    ...(await import('../../src/app/player/controls/press-action.ts')),
    ...(await import('../../src/core/base/at-once.ts')),
    ...(await import('../../src/core/scenario/text/print.ts')),
    ...(await import('../../src/core/sim/staging/lines.ts')),
    ...(await import('../../src/core/sim/staging/written.ts')),
    ...(await import('../../src/store/edits.ts')),
    ...(await import('../../src/store/setting-edits.ts')),
    ...(await import('../../src/store/playback.ts')),
    ...(await import('../../src/store/live.ts')),
    ...(await import('../../src/store/last-changes.ts')),
    ...(await import('../../src/store/follow-roles.ts')),
  };
  const compute = () => {
    while (run().status === 'running') session.compute(Number.POSITIVE_INFINITY, 1000);
  };
  const run = () => app.plannedRun(session.getState());
  const take = (offer) => {
    if (offer === undefined || offer.obstacle !== undefined) return undefined;
    app.takeOffer(offer);
    return { adds: offer.fault, ends: offer.fault === undefined };
  };
  const takeAny = (offers, pick) => (offers.length > 0 ? take(pick(offers)) : undefined);
  const processes = () => app.editPoint().world.processes;

  /** Each says what it means to do: the fault that it `adds`, the lines that it `moves`, or that it `ends` faults. */
  const presses = {
    fault: (pick) => take(pick(app.usualFaultOffers(app.editPoint(), pick(processes())))),
    rareFault: (pick) => takeAny(app.processFaults(app.editPoint(), pick(processes())), pick),
    cut: (pick) => {
      const [from, ...others] = run().scenario.processes;
      return others.length > 0 ? take(app.cutOffer(app.editPoint(), from, pick(others))) : undefined;
    },
    drawn: (pick) => {
      const ids = run().scenario.processes;
      const size = pick([1, 2]);
      if (ids.length > size) app.partition([ids.slice(-size), ids.slice(0, -size)]);
    },
    heal: () => take(app.healAllOffers(app.editPoint())[0]),
    restart: () => {
      const down = processes().find(({ status }) => status === 'crashed');
      return down && take(app.usualFaultOffers(app.editPoint(), down)[0]);
    },
    action: (pick) => {
      const actions = run().protocol.controls?.actions ?? [];
      if (actions.length > 0) app.pressAction(pick(actions));
    },
    request: (pick) => void takeAny(app.processRequests(app.editPoint(), pick(processes())), pick),
    setting: (pick) => {
      const delay = pick([2000, 9000, 25_000]);
      session.edit(pick([app.setSeed(pick([2, 3, 5, 8])), app.setNetwork({ delay: [delay, 2 * delay] })]), 'Setting');
    },
    servers: (pick) => void takeAny(app.castOffers(run()).flat(), pick),
    drag: (pick) => {
      const { faults, duration } = run().scenario;
      const movable = faults.filter((one) => app.hasBegun(one) && !('message' in one));
      if (movable.length === 0) return undefined;
      const fault = pick(movable);
      const moved = app.startingAt(fault, pick([1, 20, 45, 70]) * Math.floor(duration / 100));
      for (const settled of [false, true]) app.moveFault(faults.indexOf(fault), moved, settled);
      const isMoved = moved.at !== fault.at && run().scenario.faults[faults.indexOf(fault)].at !== fault.at;
      return { moves: [fault], adds: isMoved && app.without(app.without(moved, 'staged'), 'afterEvent') };
    },
    plot: () => app.followRoles(session),
    back: (pick) => session.seek(pick([0.02, 0.2, 0.5]) * session.getState().cursor),
    undo: () => session.undo(),
  };

  let prepared = [];
  let pressedAt = 0;
  let isEdited = false;
  return {
    session,
    run,
    presses,
    player: app.sessionPlayer(session),
    hasBegun: app.hasBegun,
    pressedAt: () => pressedAt,
    print: (line) => ('kind' in line ? app.printFaultLine(line) : JSON.stringify(line)),
    isOwn: (line) => !prepared.some((one) => app.isSameLine(one, line)),
    /** Whether the page has said that the last press changed a line. */
    named: () => {
      const changes = app.lastChanges(session.getState());
      return (line) => changes.some((one) => one.line === line);
    },
    open: (topic: string) => {
      const { protocol } = app.scenarioOf(topic);
      session.open(app.galleryScenario(protocol.gallery[0], protocol), protocol);
      compute();
      prepared = [...run().scenario.faults, ...run().scenario.workload];
    },
    /** Every kind comes up once, before any comes again. */
    *shuffled(pick, count: number) {
      let left: string[] = [];
      for (let made = 0; made < count; made += 1) {
        if (left.length === 0) left = ['fault', 'fault', ...Object.keys(presses)];
        yield left.splice(pick([...left.keys()]), 1)[0];
      }
    },
    /** Time goes on a little, to an event, and then the press is made. */
    press: (kind: string, pick) => {
      const { trace, scenario } = run();
      const next = Math.min(trace.countAt(session.getState().cursor) + pick([0, 3, 20, 60]), trace.length - 1);
      session.seek(Math.min(Math.max(trace.at(next), session.getState().cursor), scenario.duration));
      pressedAt = session.getState().cursor;
      const { past } = session.getState();
      const meant = presses[kind](pick);
      session.pause();
      compute();
      const now = session.getState();
      isEdited = now.past.length > past.length;
      if (now.lastEdit?.needsRoom) app.atOnce(app.extendRunAfterEdit(session));
      compute();
      return isEdited ? meant : undefined;
    },
  };
}

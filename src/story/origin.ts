/** Finds the gallery run that a scenario was made from, and so tells the user's faults from the prepared ones. */

import { isSame } from '../core/base/is-same.ts';
import { memoize } from '../core/base/memoize.ts';
import { holdAt } from '../core/hand/play.ts';
import type { Fault, Request, Scenario, TrueTime } from '../core/model/scenario.ts';
import { editText } from '../core/scenario/text/edit-text.ts';
import { parseExactText } from '../core/scenario/text/exact-text.ts';
import { textWithRolesAndConditions } from '../core/sim/define/runs.ts';
import { sameGlobalFields } from '../core/sim/engine/difference.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { GalleryRun, GalleryTry } from '../core/sim/protocol/presentation.ts';
import { promptNamed, promptsOf } from '../core/sim/protocol/runtime.ts';
import type { Line } from '../core/sim/staging/lines.ts';
import { without } from '../core/sim/staging/lines.ts';
import { hasStaged, writtenOf, writtenWithout } from '../core/sim/staging/written.ts';
import { firstEditAt, linesIn } from './first-edit.ts';

export interface Origin {
  readonly gallery: GalleryRun | undefined;
  /** That run's scenario, not resolved. It is plain if this one is. */
  readonly original?: Scenario;
  /** That run's faults, with ids in place of roles. No edit changes them. */
  readonly preparedFaults?: readonly Fault[] | undefined;
  /** The time of the key moment, if this is a gallery run or one of its tries, and its header names one. */
  readonly keyAt?: TrueTime | undefined;
  /** The key moments of the prepared runs that it equals up to then. So a later edit keeps them. */
  readonly keyTimes?: readonly TrueTime[];
  /** Whether it differs from that run in a way that could make the title false. More time alone does not. */
  readonly isEdited: boolean;
  /** Before this time it is that run. 0 if there is none, and Infinity if no edit acts. */
  readonly firstEditAt: TrueTime;
  /** The indices of the faults that the gallery run lacks; all, if there is no such run. */
  readonly ownFaults: readonly number[];
  /** The single requests that were added to the gallery run. */
  readonly ownRequests: readonly Request[];
}

type Prepared = GalleryRun | GalleryTry;
type Run = Pick<Simulation, 'scenario' | 'protocol'>;

export const originOf = memoize(findOrigin, ({ scenario }) => [scenario]);

function findOrigin({ scenario, protocol }: Run): Origin {
  const gallery = galleryRunOf({ scenario, protocol });
  const forms = gallery ? formsOf(gallery, gallery, protocol) : [];
  const original = forms.at(hasStaged(scenario) ? -1 : 0);
  if (gallery === undefined || original === undefined)
    return { gallery, isEdited: false, firstEditAt: 0, ownFaults: [...scenario.faults.keys()], ownRequests: [] };
  const isRunOf = (one: Prepared) => formsOf(one, gallery, protocol).some((form) => continues(scenario, form));
  const isEdited = !isRunOf(gallery);
  const prepared = isEdited ? gallery.tries.find((one) => one.keyAt !== undefined && isRunOf(one)) : gallery;
  const keyTimes = [gallery, ...(isEdited ? gallery.tries : [])].flatMap((one) =>
    one.keyAt !== undefined && one.keyAt < firstEditAt(scenario, formsOf(one, gallery, protocol)) ? one.keyAt : [],
  );
  const lines = forms.flatMap(linesIn).map(writtenOf);
  const newClients = scenario.clients.filter((id) => !original.clients.includes(id));
  const isOwn = (line: Line) => !lines.some((one) => isSame(one, writtenWithout(line, newClients)));
  const ownFaults = scenario.faults.flatMap((fault, index) => (isOwn(fault) ? [index] : []));
  const ownRequests = scenario.workload.filter((request) => 'at' in request.when && isOwn(request));
  return {
    gallery,
    original,
    isEdited,
    firstEditAt: isEdited ? firstEditAt(scenario, forms) : Number.POSITIVE_INFINITY,
    ownFaults,
    ownRequests,
    preparedFaults: forms[0]?.faults,
    keyAt: prepared?.keyAt,
    keyTimes,
  };
}

/**
 * The one that its `origin` names. The gallery's texts and the links to their edits have no such line, and cannot get one
 * now, so there the English title stands for the path.
 */
export function galleryRunOf({ scenario: { origin, title }, protocol }: Run): GalleryRun | undefined {
  if (title === '') return undefined;
  const line = `title ${JSON.stringify(title)}`;
  return protocol.gallery.find(({ path, text }) => (origin === undefined ? text.includes(line) : path === origin));
}

/** The scenario under another title. It stays an edit of its gallery run, so it is told and drawn as before. */
export function renamed(run: Run, title: string): Scenario {
  const plain = { ...without(run.scenario, 'origin'), title };
  const gallery = galleryRunOf(run);
  const isKnown = title === '' || galleryRunOf({ ...run, scenario: plain }) === gallery;
  return gallery === undefined || isKnown ? plain : { ...plain, origin: gallery.path };
}

/** A gallery run's scenario, as the page opens it. */
export function galleryScenario(gallery: GalleryRun, protocol: Run['protocol']): Scenario | undefined {
  return formsOf(gallery, gallery, protocol).at(-1);
}

/** With plain lines, as lessons and older links have it, and then as it is meant, if that differs. */
const formsOf = memoize((source: Prepared, gallery: GalleryRun, protocol: Run['protocol']): readonly Scenario[] => {
  const edited = editText(gallery.text, 'edit' in source ? source.edit : []);
  const texts = new Set(edited.ok ? [edited.value, textWithRolesAndConditions(gallery, edited.value)] : []);
  return [...texts].flatMap((text) => {
    const read = parseExactText(text, () => protocol);
    return read.ok ? read.value : [];
  });
});

/** Whether it is the prepared scenario, perhaps with more time. */
function continues(scenario: Scenario, prepared: Scenario): boolean {
  return (
    sameGlobalFields(prepared, scenario) &&
    isSame(linesIn(prepared).map(writtenOf), linesIn(scenario).map(writtenOf)) &&
    scenario.duration >= prepared.duration
  );
}

/** Whether the line drives the run rather than disturbs it: a prompt such as "Send to S2", or a move by hand. */
export function isAction({ protocol, scenario }: Run, fault: Fault): boolean {
  if (fault.kind !== 'trigger') return fault.kind === 'deliver' || fault.kind === 'hold';
  const prompt = promptNamed(promptsOf(protocol, fault.process, scenario.processes), fault.timer);
  return prompt !== undefined || holdAt(scenario, fault.at) !== undefined;
}

/** The indices of the faults that are not actions. */
export function disturbances(run: Run): readonly number[] {
  return run.scenario.faults.flatMap((fault, index) => (isAction(run, fault) ? [] : [index]));
}

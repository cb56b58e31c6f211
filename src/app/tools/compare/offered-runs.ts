/** Chooses the few runs that Compare offers beside a run. */
import * as strings from '#strings/compare.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { originOf } from '../../../story/origin.ts';
import { contents } from '../../../teach/contents.ts';
import { asHashLink } from '../../../teach/page-links.ts';
import { session } from '../../document/session/session.ts';
import { CONTENT_ENTRIES } from '../site-search/entries.ts';
import { searchIn } from '../site-search/search.ts';
import { linkOf } from './compare.ts';

const MAX_OFFERS = 5;
const search = searchIn(CONTENT_ENTRIES.filter(({ kind }) => kind === 'run'));
/** Also the runs that repeat another, which the search leaves out. */
const RUNS = contents.protocols.flatMap(({ id, title: of, runs }) =>
  runs.map(({ path, title }) => ({ target: `#/${id}/${path}`, title, of, topic: id })),
);

/** Without a query: the run before all edits, the counterpart, and neighbours in the topic. Never the run itself. */
export function offeredRuns(run: Subject, typed: string): readonly { side: string; title: string }[] {
  const link = asHashLink(typed);
  if (link.includes('#')) return [{ side: link.replace(/^[^#]*#\/?/, ''), title: strings.theRunOfThisLink }];
  const { id, gallery: all } = run.protocol;
  const { gallery, isEdited } = originOf(run);
  const distance = (one: (typeof all)[number]) =>
    Math.abs(all.indexOf(one) - (gallery ? all.indexOf(gallery) : 0)) +
    (gallery && one.section !== gallery.section ? all.length : 0);
  const near = all.toSorted((a, b) => distance(a) - distance(b)).map(({ path }) => `${id}/${path}`);
  const related = [...new Set([gallery?.beside, ...near])].flatMap((path) =>
    RUNS.filter(({ target }) => target === `#/${path}`),
  );
  const offers = (typed === '' ? related : search(typed).entries)
    .map(({ target, title, of, topic }) => ({
      side: String(target).slice(2),
      title: topic === id ? title : `${of}: ${title}`,
    }))
    .filter(({ side }) => isEdited || side !== `${id}/${gallery?.path}`);
  const [unedited] = session.getState().past;
  if (typed === '' && unedited?.protocol.id === id && linkOf(unedited) !== linkOf(run))
    offers.unshift({ side: linkOf(unedited), title: strings.beforeAllEdits });
  return offers.slice(0, MAX_OFFERS);
}

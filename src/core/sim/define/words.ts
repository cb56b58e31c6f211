/** The fixed words of a protocol's definition and its gallery runs, each under a key made of ids. */

import type { Section } from '../../rules/listing.ts';
import type { RuleDefinition } from '../../rules/rule.ts';
import type { GalleryRun } from '../protocol/presentation.ts';
import type { ProtocolDefinition } from '../protocol.ts';

/** Gives the text to use for a key such as `flaws.forget-vote.rule`. */
type Say = (key: string, english: string) => string;

/** The protocol with each of its words passed through `say`: to translate them, or to list them for translators. */
export function mapWords(protocol: ProtocolDefinition, say: Say): ProtocolDefinition {
  const { names, figures, fieldNotes } = protocol;
  /** `one` with the given fields passed through `say`. */
  const mapFields = <One extends object>(one: One, key: string, ...fields: readonly (keyof One & string)[]): One => {
    const said = fields.flatMap((field) => {
      const english = one[field];
      return typeof english === 'string' && english !== '' ? [[field, say(`${key}${field}`, english)]] : [];
    });
    return { ...one, ...Object.fromEntries(said) };
  };
  return {
    ...mapFields(protocol, '', 'title', 'summary'),
    ...(names && { names: mapFields(names, 'names.', ...Object.keys(names)) }),
    ...(fieldNotes && { fieldNotes: mapFields(fieldNotes, 'fields.', ...Object.keys(fieldNotes)) }),
    ...(figures && {
      figures: figures.map((one) => (typeof one === 'string' ? one : mapFields(one, `figures.${one.id}.`, 'title'))),
    }),
    roles: protocol.roles.map((one) => mapFields(one, `roles.${one.id}.`, 'title', 'says')),
    messages: protocol.messages.map((one) => mapFields(one, `messages.${one.type}.`, 'title')),
    timers: protocol.timers.map((one) => mapFields(one, `timers.${one.name}.`, 'title')),
    options: protocol.options.map((one) => mapFields(one, `options.${one.id}.`, 'title', 'hint')),
    monitors: protocol.monitors.map((one) => mapFields(one, `claims.${one.id}.`, 'claim')),
    situations: protocol.situations.map((one) => mapFields(one, `situations.${one.id}.`, 'title')),
    flaws: protocol.flaws.map((one) => mapFields(one, `flaws.${one.id}.`, 'title', 'rule')),
    ...(protocol.listing && { listing: protocol.listing.map((one, place) => mapSection(one, place + 1, say)) }),
    gallery: protocol.gallery.map((run) => mapRun(run, say)),
  };
}

function mapSection({ heading, lines, ...rest }: Section, number: number, say: Say): Section {
  const mapRule = (rule: RuleDefinition): RuleDefinition => ({
    ...rule,
    says: say(`rules.${rule.id}.says`, rule.says),
    facts: rule.facts.map((fact) => ({ ...fact, meaning: say(`facts.${fact.name}`, fact.meaning) })),
    mistakes: Object.fromEntries(
      Object.entries(rule.mistakes ?? {}).map(([title, text], place) => [
        say(`rules.${rule.id}.mistake${place + 1}`, title),
        text,
      ]),
    ),
  });
  return {
    ...rest,
    heading: say(`listing${number}.heading`, heading),
    lines: lines.map((line, place) =>
      typeof line === 'string' ? say(`listing${number}.line${place + 1}`, line) : mapRule(line),
    ),
  };
}

/** The title is part of the scenario and the section is a lookup key: both stay, with their translations beside them. */
function mapRun(run: GalleryRun, say: Say): GalleryRun {
  const key = `runs.${run.path}`;
  const english: string = JSON.parse(/^title (".*")$/m.exec(run.text)?.[1] ?? '""');
  const heading = run.section && say(`sections.${run.section}`, run.section);
  const title = english && say(`${key}.title`, english);
  return {
    ...run,
    ...(heading === run.section ? {} : { heading }),
    ...(title === english ? {} : { title }),
    look: run.look && say(`${key}.look`, run.look),
    ...(run.marks && {
      marks: run.marks.map((line, place) =>
        line.replace(/(?<= text=)".*"$/, (text) => JSON.stringify(say(`${key}.mark${place + 1}`, JSON.parse(text)))),
      ),
    }),
    tries: run.tries.map((one, place) => ({
      ...one,
      words: say(`${key}.try${place + 1}`, one.words),
      ...(one.ask && { ask: say(`${key}.ask${place + 1}`, one.ask) }),
    })),
  };
}

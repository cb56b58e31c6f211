/** Tells which diagrams a text holds, without reading them. */
import { plainText } from '../plain-text.ts';
import { findSources, type Source } from './find-sources.ts';
import { squeezed } from './line.ts';
import { mermaidHeader } from './mermaid/header.ts';
import { isBareSequence, plantUmlType } from './plantuml/diagram-type.ts';

const SEQUENCE = 'sequence diagram';
/** A paste without `@startuml` is short. Longer files, such as logs, are not searched for one. */
const MAX_BARE_LINES = 200;

export function hasSequence(text: string): boolean {
  return findSequences(text).length > 0;
}

/** The first diagram of another type, such as "Mermaid flowchart". */
export function otherDiagramIn(text: string): string | undefined {
  for (const source of sourcesIn(text)) {
    const type = typeOf(source);
    if (type !== undefined && type !== SEQUENCE) return `${source.language} ${type}`;
  }
  return undefined;
}

export function findSequences(text: string): readonly Source[] {
  return sourcesIn(text).filter((source) => typeOf(source) === SEQUENCE);
}

function sourcesIn(written: string): readonly Source[] {
  const all = plainText(written)
    .split('\n')
    .map((text, index) => ({ text, number: index + 1 }));
  const sources = findSources(all);
  if (sources.length > 0 || all.length > MAX_BARE_LINES) return sources;
  const lines = all.map(squeezed);
  return isBareSequence(lines) ? [{ language: 'PlantUML', start: 1, heading: undefined, lines }] : [];
}

function typeOf({ language, lines }: Source): string | undefined {
  return language === 'Mermaid' ? mermaidHeader(lines).type : plantUmlType(lines);
}

/** The sections of the registry, by protocol. */
import { rest, sections } from './registry.ts';

/** The section in which this part of the protocol's gallery stands. */
export function sectionOf(protocol: string, part: string): string {
  return sections.find(({ members }) => members.includes(memberOf(protocol, part)))?.title ?? rest.title;
}

function memberOf(protocol: string, part: string): string {
  const own = `${protocol}/${part}`;
  return sections.some(({ members }) => members.includes(own)) ? own : protocol;
}

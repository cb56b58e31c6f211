import { describe, expect, it } from 'vitest';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { idsIn, protocolIds, rest } from '../../src/protocols/registry.ts';
import { sectionOf } from '../../src/protocols/sections.ts';

describe('names that protocols had before', () => {
  it('open the protocols of today, in links and in paths of the gallery', () => {
    const old = parseText('weak-lies seed=2', catalog);
    expect(old.ok && old.value.protocol).toBe('accidental-corruption');
    expect(idsIn('#/http-hol/lost')).toEqual(['head-of-line-blocking']);
  });
});

describe('sections', () => {
  it('have a place for every protocol but the skeleton and the drafts', () => {
    const lost = protocolIds.filter((id) => sectionOf(id, '') === 'More');
    expect(lost).toEqual(rest.members);
  });

  it('part the gallery of one protocol where the books do', () => {
    expect(sectionOf('raft', 'Elections')).toBe('Leader election and leases');
    expect(sectionOf('raft', 'Replication')).toBe('Replication and consensus');
    expect(sectionOf('raft', 'Consistency')).toBe('Consistency');
  });
});

/** The texts of rules that are being typed. They survive a look at another tab, and a reload. */
import { create } from 'zustand';
import { keep, kept } from '../../base/browser/storage.ts';

const KEY = 'lightcone.rule-drafts';

export const useDrafts = create<Readonly<Record<string, string>>>(() =>
  Object.fromEntries(new URLSearchParams(kept(KEY, 'sessionStorage') ?? '')),
);

export function draftKey(protocol: { readonly id: string }, rule: string): string {
  return `${protocol.id}/${rule}`;
}

export function setDraft(key: string, text: string | undefined): void {
  useDrafts.setState(({ [key]: _, ...others }) => (text === undefined ? others : { ...others, [key]: text }), true);
  keep(KEY, new URLSearchParams(useDrafts.getState()).toString(), 'sessionStorage');
}

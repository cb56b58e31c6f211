/** A log without vector clocks: entries on lanes. It says nothing about messages or causes. */

export interface LogFile {
  /** With its folders, if a folder was opened. */
  readonly path: string;
  readonly text: string;
}

/** An entry is a line, with the lines that continue it. */
export interface PlainExecution {
  /** The heading of its test, if it has one. */
  readonly label: string;
  readonly hosts: readonly string[];
  readonly length: number;
  /** −1: the entry belongs to no process. */
  readonly lane: Int32Array;
  /** Where the entry stands in the log's text. */
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** The index of its file, and its line there, from 1. */
  readonly file: Int32Array;
  readonly line: Int32Array;
  /** In the order of the entries. */
  readonly roles: readonly RoleChange[];
}

export interface RoleChange {
  readonly entry: number;
  /** With hearsay, it may have no lane. */
  readonly host: string;
  readonly role: 'leader' | 'candidate' | 'follower';
  readonly term: number | undefined;
  /** Another process says so. That starts no ribbon. */
  readonly isHearsay: boolean;
}

/** What the user can say about a word of an entry. */
export type Meaning = 'process' | 'time' | 'term' | RoleChange['role'] | 'heading';
